/** Links from 1.7.0, both of which change the first election. */

/** A write, a partition with a write on each side, Heal and a crash, with long pauses. */
export const DEMONSTRATION =
  '#v1/pY_LCsIwEEX_ZdYjJJOmr18pXYQabDG2sQ-xlPy7E1HqSgR3w53DfWzQQwmNcZeDdbaZu6EHhAlKKREaKLeAYKCsKqkz3GBevWV-tNfFTjOT_XBkQSEMnuH33y_xd7Yr33e-bsYtUc8gBCwEpRnVWFHyYenNOHev-NM4LH6KqQoTBiUS6roOSFILIekp_V0m5zKxxbdh-kevIg5TWaKKXMR2JHbP1hp3MM5BQP6rlGQkUrUTzWimds8MqEmR0ClPfgA?step=1065';

/** Five commands in quick succession. */
export const QUICK_COMMANDS =
  '#v1/nY9LDoIwEEDvMusxAbTR9Cqki6ZMkAi09mMkpHd3wA_GpbvJzOvL6wwjSDC6H3bUk4mdHQEhgCxLBANyzggaZF3vhcAZ4uSIeU_XRCEyOdqGF3sE6xh-311abheaeL7zdNN9WvZHyFlhXW6mxvNDhIFC0O1iKsRKFBvitI_dK6z1Nrmw9qyeCg8olPqR_pt3euZVXz81XofzR8RtKj8A?step=393';
