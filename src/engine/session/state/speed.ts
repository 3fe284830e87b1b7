/** Virtual seconds per real second. At this speed, a message travels for a second. */
export const SANDBOX_SPEED = 0.01;
