/**
 * The sandbox's default playback speed, in virtual seconds per real second. At this speed, a
 * message takes one second to arrive.
 */
export const SANDBOX_SPEED = 0.01;
