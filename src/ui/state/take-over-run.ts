/** As the `data` of the laboratory's route, this keeps the run that is on the stage. Otherwise the user's own run returns. */
export const TAKE_OVER_RUN: unique symbol = Symbol('take over the run');
