/** Ordinary demonstrations, as the runs whose commands get scenes. Some are shared links, and the others are given command by command. */
import { decodeLink, framesOfActs, presetScenario, replayInSteps } from '#scenario';
import { LocalRun, leaderOf } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { isolateCommand } from '../../network/index.ts';
import { narratedRun } from '../../step/stories.testkit.ts';
import { SettlingRun } from '../range/outcome.testkit.ts';
import { outcomeSearch } from '../range/search.ts';

export const LINKS = {
  'read-at-cut-off-follower':
    '#v1/dc7BasMwEATQf5nzHmTVdozOoV9QyEHoYBw1CKeWIq1CjNG_B7mHlkCOuwPzZsMChZgXEBJUQ5igNrCb5nQaHX_6eHRphuKYLeHbxcRf7sf6zAlKN50gKQXJVpDsBclBmEIYobTuB9rAa7AVsLdsE4Ow-LPdHR926DcPuWazXaHwAOE-XnP9H1CKIS3b_q8rjJEdO18nX6LPoQ7RnSHdkKQPao0p-_FW7170i_2vl2JMeQI?step=353',
  'one-link-cut':
    '#v1/Jc1BCsIwEAXQu_z1LNJUQWYtnkBwEbKoJcVQ2sjMRJCQuwv1Au817GBI3UFQ8ECYwQ2fYkkUPBIsz6s-pmy3ItesK9ikJsKSRe2et1SqKTgMZ0feO_InFzthAocwXqjBvu8ExlwNhEXKdjRWDv1Z7PUXe4z9Bw?step=152',
  'write-on-each-side':
    '#v1/jc7NCsIwEATgd5nzHtL0h5qz-ASCh5BDqVFCtanJRiyl7y4pgifB6y7zzSwYoRDSCEKEKgg91AJ2_RBPneODD3sXBygOyRIuLkQ-urv1iSOULmpBUgqSlSDZCJKtMCuhg9K6aWkBz5OFwtQFdux8rrkGn6Yc1gVJQ7qkimpjVkO62MlvJthHspFBGP3Zbtv8tI37mCn_BjtD4QXCs7ulfC-xZksK8dsq_7TabJn1DQ?step=482',
  'doomed-write-then-crash':
    '#v1/RY5BCsIwFETvMuu_SKOVmrV4AsFFyCLUqKHa1ORHlJK7S6vY7Qzz5o3ooRBzD0KCqggt1Aj2bZeO1vM-xJ1PHRTH7AhnHxMf_N2FzAlKV7UgKQXJtSC5ESQbYQrBQmm9aWgEvwcHhcFG9uzDdHOJIQ_TWFeGtKQVrak2phjS1VYum-ge2SUGoQ8nN7uFYZb7MfPUde4NhRcIT3vLU96gfFn1wmqjTdc_qS7GlA8?step=457',
  'refused-read':
    '#v1/pY-9qgIxFITfZepTZOP-aGrxCQSLkGLxRgmrm5icXO6y7LtfooUiWNnOMN_HzBihEPMIQoKqCEeoGeyOQzr0jnc-bl0aoDhmSzi5mHjvrtZnTlC6agRJKUjWgmQrSK6FWQg9lNbtmmbwFGwR2Fu2iUEY_Y-9e3y4ix59yKUb7ASFPxB--0sueYdlMaRl3X5mNW-ss31lPfaye-5DH9mx8-XyOfocyhHdGNIVSVpRbUzZVN3mC6dZ_gE?step=728',
  'lost-write-behind-partition':
    '#v1/jU9LCsMgFLzLW79A1RiNVwlZSCptqI020dIQvHsVWrIqzW6YGeazwQQKBm3vlbFmCKObAGEBRQjCAGpLCBpU1zUCNwirN9k-m0c0S8jGyZ0zwRCcz96v7mPRbmbN-JXRU9tYeAEpIZOSUdFjV_M90es5jJ_yy-yiX0onwzr7CFLkfZ-QM05OhWHk9xZ-cIssW4SgrRB_Eo--a0uibGoqeVndyD3yarSttLWQ8o83?step=461',
  'split-vote':
    '#v1/fcoxDsMgEAXRu_x6U8DGssVVEAXCyI6EwTJuIrR3z6ZKl3JGb6DCIcVyPHLJ6X61CkKHM4aQ4IYQIpz300ID9_vMX37FviurbdVkIeaF7RzI8w-tVzvVHLn3uOl4GlFg_gArIcgH?step=201',
  'follower-catches-up':
    '#v1/pdDNCoMwDAfwd8k5A7P6kfZVxENxhY05dbaOifTdlwrbvHtL8g8_SFbowUBru8fJda4Nt6EHBA-GCKEFs0YEC6auC8YVwjK6tD5Zf5W1frhIS7HBmv7p5J6z8-GXK4RhFOmbj3PK7m6R-i3Vy3ZzmlcQN4mPUywUqkpXXIpYHgf1BnKh8wTmx0HKNlFnZ83paFJ70wc7hd2DkRWdFTdN_AA?title=A%20follower%20catches%20up&step=310',
  'third-node-down':
    '#v1/pY_LCoMwEEX_5a6n4PiKza-Ii2ADLbVqTZSK5N87WbRIwVV3M3Mu9zAbemi0pnucbGdbfxt6EBw0M6GF3gLBQNd1UdEGv442xifjrhLrh4usHBqq-YimP3Syz9k6_-UZYRjF8-HjHNndrjK_ZFpMN8e7QohNWXIkygMVWZKoQlLn_32V-KgsWXEsVPm-0Xkz-d2HxKrKUzE34Q0?step=58',
  'added-node':
    '#v1/jZCxboMwEIbf5eZDisHY4C3KlKVTN8Rg2U5BJTYFUzVCfvfaRE3oUKnb6b9P9nf_ChYEKDlcMzMY5XtnAWEGQQiCArEGBAmiaWiNK_jbaCI-mY_FzD6C1ukYFAhujOzPflzS7t3c4vwVp085LCnnEAIWpChy3uKvF6XW2VWqrrcGAlKaV7yOSH54IsrZS6Y6ad_M_uN7EoWbB3mK5GmLj1q_JPDOnzUIFloEP0k799ute_r1ER8X75I3AXGRw2wClozwTYkQtnOa5Nw9bQLWtKzoYcP4332xf_ZVpb5IyVhZVW0bvgE?title=Six%20nodes&step=399',
  'every-copy-dropped':
    '#v1/hYyxDoJAEAX_5dXbHGDErY2_YEEoLrAxBOTO2zsiIffvBi0saWcms2EGo5uSRgkgKLgkdOANcehGvdsh3ly4DjqCY0iSCRbcNKeaNsTVCxhBXkk0gjC7XsAFwfnv4ud92t0oKxhvEBY7pZ2fkTOVxtSXqqXG_Id9cB6Ep6jah4Arkw-C4igoj4Iqt23-AA?step=182',
  'outdated-candidate':
    '#v1/dY_LDoIwEEX_5a5nM6Apdm38BReERVMbJSDUPoyE9N9NNSgu3M49c8_MjAESuo8-GAeChywJGnJGaHXnj6oNh9HtW99BBhdNIijIut5WNCNM1uR1p_wFhGE8GUhOVDJXu01D9VZ8KWdu0fjw4QrCaF-id25jzjozQeIBwl31Mc8FUiKxNIryn7dIxLxgvPb6oFxY3feba3W1qj0P6weYuchFTXoC?step=191',
  'unanswered-write-among-others':
    '#v1/rdNNCsIwEAXgu7z1LEzTNpq1eAUXpYtQA5aKrfkRS8ndpRbEFnWh2c6bfMxAZsAZEtXJW6cNCBaSESrIAa6uGrtXtdu1ZlvbBtIZrwNBQRZFLmiA6zs9PjfKHkE4twcNyQJxnmcrUVLBPjXx8C1NF6nRF6-te-YJoe0eM05558es0T0kbiBc1cmPdYEwSmv-P7VGCMTyN4v9Km6m4SJIbBWPYvGoJB7F41FpPCqLR-UTxWeWdcq417ti4u3_m_ctT2uZp6Eswx0?step=380',
  'high-latency':
    '#v1/nc1BCsIwEAXQu_z1LCapisxaPIHgInRRS4qhbSLJVCihdxcEtyJe4L2KCEFeIggFYgg9pOKZ1OcCaQga-rFcu6DnlE-hjBDNiycMIRe9hNmnRQvEmT2TtUx2x-1G6CDONUeq0PXhIZhCHEEYcprfjyaIJdyS3j_k1KmP_QoxB2bmrSVnvgPN34D9DWi3Fw?step=408',
  'slow-followers':
    '#v1/hY-7asNAEEX_5dYTkFYOMVOH9IFACqFCrMd40WPlnVkTIfbfg8AJLgK55Tmc4m6YwUh5BkHBNcGDN9yiSVJwQ_AX8cN7jilPYEtZCBb8oJ99sLeYXoMOP_wcktpHmCRmU3BbP1fkXEXuUHWF0IPbtjnSBlsXAeM8Zr08jb3J7FcQ5ngSsCNMwaeo4EO1r3TU1v9VzZ-Ve-iSXLOo_RY1IS772btf8u4GWcH4AuHWj3nnLyil68o3?step=373',
  'failed-fsync':
    '#v1/RY7NCsIwEAbf5Tuv0LSKsmfxCQQPIYdQtxham5qfYil5dykIvc7MYVaMYIQ8ghDBitCCV8w-SYjghpBc28eHdenmw9XFHpxCFkLnQkx39xafUwRrdaqoriuqj5UpBAvWurnQirRMAkZn3XDohhxfIIz-KWBVDGlVqz0K8skS014Q_LQN_f2UN9fLAsYXhNkOeeNnlGJM-QE?step=179',
  'slow-leader':
    '#v1/TY5LCsJAEETvUusWkqgovRZPILgIWYTYwSGfidM9Yghzd4kIWst6PKoWjGCEOIKg4JzQgBc8vUlQ8JZgrun0Wjs7-3By2oEtRCG0Lqhd3CA-moLLfJ9RUWRU7LIqEWpwWW6PtMDmScBo-6j3TV-bjM0Mwuhv8hkcXBO8gnfZmlRRmRf5zwvyiKL2b_hp_fjlU1xZJzMYLxCedR_X_oCUqiq9AQ?step=258',
  'one-link-cut-paper':
    '#v1/Jc1BCsIwEAXQu_z1LNKoC2ctnkBwUbKIJbWhplMmE0FK7y7ou8DbsIChbQGhgjvCAN7wFktawQeC5WGu95jtKnrJdQabtkQYs1a75ZKkWQX33cmR94780QVCfD1Fs00FjDWuSbETIrjv_Zk22GdNYAzNQBhVyq82AXvCQ2z6L3sI-xc?step=497',
  'dropped-vote-requests':
    '#v1/hY2xboMwFEX_5c5vMA4B5DnKF0TqgBgs8tpaFEz87CoR8r9HTge2Zr3n6J4NCwxCWkAQmIowwmyIbpzkw7p49uHkZIKJITHh0wWJFzezT1Fg-uqoSGtFulakG0W6U0MmWJi-bzraEB8rlwDfEksEYfFXfnX8-gr98TUVNvEDBncQfu1PKnuLnAfqdd3sX2Ow8r0_Fd7u9Br8CsLMIvaLYXR7KEb1n1G_NY5vjSYPQ34C?step=359',
  'every-disk-slowed':
    '#v1/nc1BCsIwEAXQu_z1CEmqILMWTyC4CFmUmGJom0gyEUrp3UW3LgQP8HgrEhilJRAqWBM8eMUzSygV3BEk-rFe-yjnXE6xjmApLRCGWKpc4hxykwq2-qDIGEVmr9xG6MHWdkdaIcsjgDFMrd53Uy8h-QWElG_hE87Rl_y-jVJKbY6sNvqXM3-67tu57QU?step=376',
  'partition-with-learner':
    '#v1/RY6xCsIwFEX_5c5vaNJ2ebP4BYJDyBBq1FBtysuLICX_Lu3ieDmHw92wgCF1AaGADWECb_hkjVLAPeEVgyzHMARN01yuIek5yymVGaxSI-GepOglvWOuWsDOjB1Z25EdOt8IAezc2NEG_a4RjElCeYKw5FsEm-bJmT9dg2jSlPdTD8l13ZPO0nBovffN-_YD?step=59',
  'manual-tour':
    '#v1/XY7LCsIwEEX_ZdbpIq2i5FdKFyEdtJiXeRRLyb87QSXS3XDv4czdwYIAJbXpUKNKi7PAIILgnIECsRcGEsQ4nq9sh7R5JNxIm6UmjmCRQsYysZG3PuAzY0wEWDdTMBDpyfXrfa7dAze6X3StUueaX6BUU99MM-plxUCMwRjljbITr8zwxwTnO6k1HFaoIOO9bTi0aTHoctvYH62fz1_xVN4?step=95',
  'figure-7-by-hand':
    '#v1/zVRBboMwEPzLnh0pJqSk_KD33hAHBzbElbGRMWkqxN-7kLaJ1LQ4CEW5zcqz65mRvS1oiKESFdrFThaNxUUEDGqIOYMM4hYOxqGlOmLwJh1hiJcMhCqMlW5ffndTUyEPSNOSFlA7K7EeMHUQiXfsfxheheur8OkPmLIvuCEHTjisX4fS2QbZYGTQnpmylG6AuXknxTuhaiIoFHlvrwWNR_eiczxS0TEohcv2P3XXX6nEFhV5F-T7nm4vLY4YupS5nSpz4n3ZnWOZNaz8AcRHl3CiD5zTRzjDq9hNExSMwdVN8BbxKf1-QVqTqB_wURGZtoFuhCIrRp9WC01M-PncyRJN44igTY69EzoPzuc5KlqU_cIssa5FgaenOkKJximbccrzOIUvPTgennjgwVl5cEIPztqD4xEy90iZe8TMPXIOPHIOfuVsTbUQSkGXpt0n?step=43&view=cluster',
  'repair-by-hand':
    '#v1/tVPLTsMwEPwVtGcjJSWh4HMFn8AhysFqlmDVj2A7gSryv7NJKxVBJZsDt8nOY6XxZgYDHJ7lhOZG2d4DAw-8ZLAHPsNkAzr6vmMQ5P7gX4QMT9btpD8AD25EBv1iBd7MgCY4iX7FZNNkiy07w5qtYcALirZay7DCzn6Q-VUoj5Fdj2BXYPVfwfWfgkkrVG-dDG9kgEEM6CDSkPY0xRJ6HCgAtDCjUFStNafayNlUFz5IjXYMJDC2w1NvzebCd6ioZUe8Ru9FT7MyLdmkJRmLqrSkTkvu05JtWvKQljxmVFdkaDL6LTMKLnOe8mfFDt9H9N_OgQ5nWH7HMz-sp3LAI-FPQpNQ4zLfQlySyl_bboVSENs2fgE?step=4',
  'snapshot-pending':
    '#v1/rdKxTsMwEAbgd_lnI8VJSotnyhOAGKIMxr0qVqgd7HNEFOXdURpEgQGGdPV_99mn8wgHhZAcBCKUFDBQI3rPFCJUIcDWtPFZW37w4d7GFopDIoHodBcbz_uewnCuNJpN89TtHQdLC3a0IfKjPZFPHKEquclEnmciL7N6EtBQVVXsxAgeOoKCCTo2EHD-QFDFVItqW1ziQG-JIn8VSAHfze_9zLs0Zy0NUHiHQK9f03wuMc2UzNZT-fWo4npUuVB366XNIu22F-qUmG6ORIcXbdofoFs-w3lN5fe7I-vAv_b495b_a89LuX6423m4evoA?step=488',
  'window-full':
    '#v1/rdBPS8NAEAXw7_LOI-RPRZ2bIKKHXkTwEHLYNpNmySYbdyelJeS7S1JR7_U4b-D3hpnQgxHGHoQITgl78ISjVwkRnBPU7tv4Yaw--_BkYwvWMAqhM6fXvnb20Og2HiI4I9Q2RH23nfhRI7hIbxPKsoSyTVLOBAMuivyeJuh5EDBq61QCCHXw3aXNr0fsvDbg2rgohCr4AVxgGw-Pw_AmcQAtw4uYoDsxukYlofGuAhflXFLxcPdbE-RzlKgg9L6StWARf_bDuOxaOYNxAuFo3LjkKeaFSvPrqez_qPybSq6nNhcqS_48qxHjboxzmMty_gI?step=171',
  'snapshot-released':
    '#v1/rdPBboMwDAbgd_nPPpBQVprzuifYtAPqIaLeQG0Ji021quLdJwraWu0I19j65OR3rmjgELsGBIEzhBLuinNQjgKXErQuD_Lua30J8bmWA5zGjgnS-FaqoNszx8uts_RaVm_tttFY84h91FH0tT5x6FTgCpMlZG1CdpXseoKHK4o0pyv00jIcyuilAqEJe4ZL-x0V6_SvHPmrY9HfBkMI7TDvVG-7oXbgCxy-QTj7YzecG_QDZZL5lF2OSpejViO1mS9lo5Sv7ylRH_UxlrvQqnDcg3BiEf_JcNaa272snT_O03JvtJ6oBabKJ8rMpzYTlS2w5clkpQ9f5she-F8-u_4H?step=569',
  'old-request-released':
    '#v1/pY7NisJAEITfpc59SCZ62D7LPsHCHkIOg7Y65Gdmp3tkJeTdJSII4s1rVfF9NWMCI5cJBAXXhD14xiWaZAU3BAv7Xn99sO-Yd0F7sOUihGPIaj9hlFhMwW29rci5itym6gh-OMUc7DyCkXySjIXgwW3rvmiGXZOsXvkrogbCFA9y18e0-h99KmvXyxWMfxAufihrXmNZOmrrJ-kchwMIo6j6k4Dd5j5wzecy95C57ees5i1rEK_y-r5bbg?step=410',
  'snapshot-taken':
    '#v1/rZHLboMwFET_ZdZegCEh8brpF7TKArGwqCssWkx9r1EQ4t8rHi3Zw9YzOjp3PKCBgg8NBAgqFiihBnSOjSeoRIBtWdNdW351_sVSDcU-GAFqdEuV41tnfD83S81l9d7eGvbWLLBP64nf7LdxgQkqj0-RkDISMo2KUUBD5XlyEQO4b80kYn6CIYZA4z7MjHDtJLTmbZiy2vRQeECg019heo8xjoXI42Q_Si4oGe1HJatVet5Yf7NtsLki5VYpvabqP5dTnh1wWLrYHLD2ab3rgInOK0ruR2XHWV0W1HU_6bqOnj2jiLXn5w8uxl8?step=224',
  'two-refusals':
    '#v1/rY5BasMwEEXv8tdTsOS0CbMuPUEhC-OFcCZUOLXc0SgkGN-9iIak-3Y77_PeLJjA0DKBkMGOMIAXnJOJZnBLsDiMeR-ivSV9jXkEmxYhHKNme4-fkoplcOeeG_K-Ib9p-pUQwF3X7miBXWcBY9CQP0CY0kHAfu2p27YPrPJVJNt94Ahprq_c-FwqG-UKxgWEcziVendYq2rnHirTMOWj6NNJwkH0t9LSLf0PZf9TdpuXv7va6urXbw?step=206',
  demotion:
    '#v1/pZC9asMwFIXf5cwKWHZDg7aQEiiUToEOxoOwr1thR3Klq9Bg_O5FceskdOx6_vg4IywUfLQQCFBSoIYacXJMPkAVAmzqLrxpw3vnn0zooNhHEmiND3wwR3KRA1Qp15nI80zkD1k1CWiosiw2YgSfB4LCoGMgCFjXEFQxVaJ8LK62p89IgZeAFHBDQvmtx-R1dIbCFwROuo9Jl5jS1EZep2pn21X9oe073c7NSkJdkjtn291F3jbNC2lvyb-m_Fx7bmZQsNc2GDbO3pUOi7yN7BKUhGp1Hygh3RBd-i35VU-6IX9Lxe7nDLn-_xn53zM8hXi8-72avgE?step=205',
  'two-writes-discarded':
    '#v1/jdBBDoIwEAXQu8x6SCwtir0KYdFgo8RKK7REQnp3p4GoGwy7n-mfl2Zm6EBCo8wj00Y3vrUdIAwgGUNoQM4RQYGsqqLEGfzkNNWd6n27Vq-9DW5IDY6ixophjkVdR4qCf1d6_Qx68LTQ2QsNOIJ1xH_IkN7ueqL8ojQqE9L8BDFR7LhNFTupcqFysU2JndR5_dUfiu2k2GGx-M-xblqZTBkDkQ75Bg?step=217',
  'read-overwritten':
    '#v1/nY7NisJAEITfpc7tIXoQ-7zsK-wheGhME4dMZmbnJygh7y6DYsQFD3utj6r6ZjgwYnEgJHBDOIFnTD5rTOAdIZvTkH7E5G8fv0wawDkWJYjtfTT5PIIRJGjEQhBw2-5oRr4GBWMUV8SC4N29txypbVaezai-ZBCc7xS8rXy78k6tmTRuxFpUdFhR1N-i6aVK8KG6P3ivlQ16BeOC5e24iz48Vz8INf8Xat6EQnkVIkxiS833f-XuJyCMmpL0dezwUeS43AA?step=31',
};

/** Plays a link past its last command, until the run has settled. */
export function linkedRun(fragment) {
  const { scenario, step = 0 } = decodeLink(fragment, presetScenario).value;
  const world = new LocalRun(scenario.cluster, scenario.seed, WITH_PROGRAMS);
  Array.from(replayInSteps(world, scenario, Math.max(step, framesOfActs(scenario))));
  const run = narratedRun(scenario.cluster, world.frames);
  const { isReached } = outcomeSearch(run, framesOfActs(scenario));
  while (!isReached(world.head) && world.step() !== undefined);
  return { ...run, ownCommands: { after: 0, acts: () => scenario.acts, head: () => world.head.number } };
}

/** Returns the run with scenes for all its commands. */
export function withScenes(settling) {
  const { acts } = settling.played().scenario;
  return { ...settling.run, ownCommands: { after: 0, acts: () => acts, head: () => settling.world.head.number } };
}

/** The run settles after each move. A part of a move is a time to wait, or a function from the latest frame to commands. */
export function demonstrate(options, ...moves) {
  const settling = new SettlingRun({ firstTimeouts: [290, 280, 150, 270, 260].slice(0, options.voters), ...options }, 11);
  settling.settle();
  for (const move of moves) {
    for (const part of [move].flat()) {
      if (typeof part === 'number') settling.wait(part);
      else settling.give(...[part(settling.world.head)].flat());
    }
    settling.settle();
  }
  return withScenes(settling);
}

const leader = (frame) => leaderOf(frame).id;
const request = (op, node) => (frame) => ({ type: 'request', node: node ?? leader(frame), op });
const onNodes =
  (type) =>
  (...nodes) =>
  () =>
    nodes.map((node) => ({ type, node }));
const changeMembers =
  (transition, ...changes) =>
  (frame) => ({
    type: 'conf-change',
    node: leader(frame),
    changes: changes.map(([type, nodeId]) => ({ type, nodeId })),
    transition,
    v1: false,
  });

export const write = (value, node) => request({ type: 'put', key: 'x', value: `${value}` }, node);
export const read = (node) => request({ type: 'get', key: 'x' }, node);
export const [crash, restart, pause, resume, campaign] = ['crash', 'restart', 'pause', 'resume', 'campaign'].map(onNodes);
export const snapshot = onNodes('snapshot');
export const partition =
  (...groups) =>
  () => ({ type: 'partition', groups });
export const heal = () => ({ type: 'heal-all' });
/** Drops the messages of a type that are on their way to these nodes. */
export const drop =
  (type, ...receivers) =>
  ({ flights }) =>
    flights
      .filter(({ status, message }) => status !== 'lost' && message.type === type && receivers.includes(message.to))
      .map(({ id }) => ({ type: 'drop', message: id }));

export const slowDisk =
  (micros, ...nodes) =>
  () =>
    nodes.map((node) => ({ type: 'flush-latency', node, micros }));
/** Gives a command for the link from node 3 to each of these nodes. */
export const onLinksTo =
  (command, ...receivers) =>
  () =>
    receivers.map((to) => ({ ...command, from: 3, to, both: false }));

const crashLeader = (frame) => ({ type: 'crash', node: leader(frame) });
const isolateLeader = (frame) => isolateCommand(frame, leader(frame));
export const slowNetwork =
  (latency) =>
  ({ nodes }) =>
    nodes.flatMap(({ id: from }) => nodes.slice(from).map(({ id: to }) => ({ type: 'link', from, to, both: true, latency })));
const manual = () => ({ type: 'manual', on: true });
const heartbeat = (frame) => ({ type: 'timeout', node: leader(frame) });
const reportUnreachable = (peer) => (frame) => ({ type: 'report-unreachable', node: leader(frame), peer });
const NO_FILTER = { type: 'filter', drop: [], hold: [] };
const COMPACTING = { snapshotEvery: 3, catchUpEntries: 1 };
const FOUR_WRITES = [1, 2, 3, 4].map((value) => write(value));
const ALL = [1, 2, 3, 4, 5];
const PAPER = { algorithm: 'paper' };
/** Shorter than any election timeout, but long enough for a request to be answered. */
const MOMENT = 30_000;
/** From the start of a round of heartbeats until all of them have arrived. */
const QUIET = 15_000;

/** Node 3 is the first leader. */
const SCRIPTS = {
  'power-failure': [{}, write(7), [QUIET, crash(...ALL)], restart(...ALL)],
  'power-failure-paper': [PAPER, write(7), [QUIET, crash(...ALL)], restart(...ALL), write(8)],
  'read-after-crash': [{}, crashLeader, read(), write(7), read(1)],
  'two-followers-crash': [{}, crash(1), write(7), crash(2), write(8), restart(1, 2)],
  'one-copy-dropped': [{}, [write(7), drop('MsgApp', 1)]],
  'read-then-partition': [{}, write(7), [read(), MOMENT, isolateLeader], read(3), heal],
  'leader-in-majority': [{}, partition([1, 2, 3], [4, 5]), write(7), write(8, 4), heal],
  'no-side-has-a-majority': [{}, partition([1, 2], [3, 4], [5]), write(7), heal],
  'crash-before-copies': [{}, [write(7), drop('MsgApp', 1, 2, 4, 5), crashLeader], restart(3)],
  'crash-after-copies': [{}, [write(7), 5_000, crashLeader]],
  'paused-leader': [{}, pause(3), write(7), resume(3)],
  'forced-election': [{}, write(7), campaign(1)],
  'check-quorum': [{ preVote: true, checkQuorum: true }, isolateLeader, write(7, 3), heal],
  'snapshot-catch-up': [{ snapshotEvery: 3, catchUpEntries: 1 }, crash(1), ...[1, 2, 3, 4, 5].map((value) => write(value)), restart(1)],
  'snapshot-not-needed': [{}, crash(1), [1, 2, 3, 4].map((value) => write(value)), snapshot(3), restart(1)],
  'steady-writes': [{}, () => ({ type: 'write-every', micros: 50_000 }), crash(1), crashLeader],
  'joint-consensus': [
    {},
    changeMembers('ConfChangeTransitionJointExplicit', ['ConfChangeRemoveNode', 1], ['ConfChangeRemoveNode', 2]),
    [crash(4, 5), write(7)],
    restart(4),
  ],
  'one-way-cut': [{}, write(7), onLinksTo({ type: 'cut' }, 1)],
  'one-way-cut-with-pre-vote': [{ preVote: true }, onLinksTo({ type: 'cut' }, 1)],
  'heartbeats-dropped': [{}, onLinksTo({ type: 'filter', drop: ['MsgHeartbeat'], hold: [] }, 1)],
  'heartbeats-lost': [{}, onLinksTo({ type: 'link', loss: 900 }, 1)],
  'heartbeats-held': [{}, onLinksTo({ type: 'link', hold: true }, 1, 2, 4, 5)],
  'heartbeats-late': [{}, onLinksTo({ type: 'link', latency: 400_000 }, 1)],
  'idle-slow-disk-and-cut': [{}, slowDisk(400_000, 3), onLinksTo({ type: 'cut' }, 1)],
  'two-faults-at-once': [{}, [onLinksTo({ type: 'link', loss: 900 }, 2), onLinksTo({ type: 'cut' }, 1)]],
  'full-disk': [{ segmentBytes: 256 }, () => ({ type: 'disk-capacity', node: 3, bytes: 0 }), write(7), write(8)],
  'slow-disks-and-high-latency': [{ voters: 3 }, [slowDisk(400_000, 1, 2, 3), slowNetwork(160_000), crashLeader]],
  'entries-dropped': [{}, onLinksTo({ type: 'filter', drop: ['MsgApp'], hold: [] }, 1), write(7)],
  'entries-held': [{}, onLinksTo({ type: 'filter', drop: [], hold: ['MsgApp'] }, 1), write(7), onLinksTo(NO_FILTER, 1)],
  'snapshots-dropped': [COMPACTING, crash(1), FOUR_WRITES, [onLinksTo({ type: 'filter', drop: ['MsgSnap'], hold: [] }, 1), restart(1)]],
  'snapshots-held': [COMPACTING, crash(1), FOUR_WRITES, [onLinksTo({ type: 'filter', drop: [], hold: ['MsgSnap'] }, 1), restart(1)]],
  'follower-probed': [{}, manual, reportUnreachable(1), [write(7), drop('MsgApp', 1)], write(8)],
  'commit-by-heartbeat': [PAPER, manual, write(7), heartbeat],
  'catch-up-by-heartbeat': [PAPER, manual, [write(7), drop('MsgApp', 1)], heartbeat],
  'follower-unreachable': [{}, reportUnreachable(1)],
  'two-kinds-of-absence': [{}, [crash(1), pause(2)], write(7)],
  'partition-paper': [PAPER, isolateLeader, write(7, 3), read(1), heal],
};

export const DEMONSTRATIONS = Object.fromEntries([
  ...Object.entries(LINKS).map(([name, fragment]) => [name, () => linkedRun(fragment)]),
  ...Object.entries(SCRIPTS).map(([name, script]) => [name, () => demonstrate(...script)]),
]);
