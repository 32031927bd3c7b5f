/** The length of posts. `POST_TEXT_MAX` wins if it is set, then what the owner has saved, then the default. */
import type { Options } from "@rookery/domain/instance/Options"
import { defaultLimits, type FrontLimits, type FrontSettings } from "../../../Settings.ts"

export const inForce = (
  configured: Pick<FrontSettings, "isPostLengthFixed" | "postCharactersMax">,
  { post_characters_max: saved }: Options
): number => configured.isPostLengthFixed === true || saved === 0 ? configured.postCharactersMax : saved

/** The default grows with the length of posts: in a url-encoded form, the longest emoji takes 105 bytes. */
export const bodyBytesMax = (configured: number, postCharactersMax: number): number =>
  configured === defaultLimits.bodyBytesMax ? Math.max(configured, 110 * postCharactersMax) : configured

/** The limits of requests, following the length that is in force. */
export const requestLimits = (settings: FrontSettings): FrontLimits => ({
  ...settings.limits,
  get bodyBytesMax() {
    return bodyBytesMax(settings.limits.bodyBytesMax, settings.postCharactersMax)
  }
})
