/** What the server accepts, and whether a draft is ready to be posted. */
import * as TextLength from "@rookery/domain/TextLength"
import type { Instance } from "../api/Api.ts"
import { type Draft, writtenOptions } from "./draft.ts"
import { isTooSoon } from "./schedule.ts"

export interface Limits {
  readonly characters: number
  readonly pictures: number
  readonly pictureBytes: number
  readonly pictureTypes: ReadonlyArray<string>
  readonly descriptionCharacters: number
  readonly options: number
  readonly optionCharacters: number
}

/** Applies until the server's configuration is loaded. The server checks everything again. */
const usual: Limits = {
  characters: 500,
  pictures: 4,
  pictureBytes: Infinity,
  pictureTypes: [],
  descriptionCharacters: 1_500,
  options: 4,
  optionCharacters: 50
}

export const limitsOf = (instance: Instance | undefined): Limits => {
  if (instance === undefined) return usual
  const { mediaAttachments: media, polls, statuses } = instance.configuration
  return {
    characters: statuses.maxCharacters,
    pictures: statuses.maxMediaAttachments,
    pictureBytes: media.imageSizeLimit,
    pictureTypes: media.supportedMimeTypes,
    // The types of the client do not have it yet.
    descriptionCharacters: (media as { readonly descriptionLimit?: number }).descriptionLimit ?? usual.descriptionCharacters,
    options: polls.maxOptions,
    optionCharacters: polls.maxCharactersPerOption
  }
}

/** Returns how many characters are left. Negative if there are too many. */
export const charactersLeft = ({ text, warning }: Draft, { characters }: Limits): number => characters - TextLength.charactersOfPost(text, warning)

/** Whether the server would accept the draft. */
export const isReady = (draft: Draft, limits: Limits, now: number): boolean => {
  const { pictures, poll, scheduledAt, text, warning = "" } = draft
  if (text.trim() === "" && warning.trim() === "" && pictures.length === 0) return false
  if (!TextLength.fitsInPost(text, limits.characters, warning)) return false
  if (scheduledAt !== undefined && isTooSoon(scheduledAt, now)) return false
  if (poll === undefined) return true
  const options = writtenOptions(poll)
  return options.length >= 2 && new Set(options).size === options.length
}
