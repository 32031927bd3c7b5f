/**
 * The queue of clips that wait for their conversion. The attachment stays pending (AttachmentStore.ts) until its job
 * finishes. Each account has one job running at most, and accounts take turns.
 */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import type { Clip } from "@rookery/domain/media/Media"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface NewConversion {
  readonly id: MediaId
  readonly account: AccountId
  /** The key of the uploaded file. */
  readonly source: string
  /** The container, as the front has recognised it. */
  readonly format: string
  readonly needsFfmpeg: boolean
}

export interface Conversion extends Omit<NewConversion, "needsFfmpeg"> {
  /** Names this attempt. Its writes are refused once another attempt has the job. */
  readonly claim: string
  /** Attempts so far, with this one. Released ones do not count. */
  readonly attempts: number
}

type Result<A> = Effect.Effect<A, StoreError>

export class ConversionStore extends Context.Service<ConversionStore, {
  /** Counts the jobs of an account, and of all. */
  readonly waiting: (account: AccountId) => Result<{ readonly own: number; readonly all: number }>
  readonly add: (conversion: NewConversion) => Result<void>
  /** Takes the next job for `millis`. After that time anybody may take it again. */
  readonly claim: (hasFfmpeg: boolean, millis: number) => Result<Conversion | undefined>
  /** Keeps the job for `millis` from now. Returns false if another attempt has it, or nobody waits for its result. */
  readonly renew: (job: Conversion, millis: number) => Result<boolean>
  /** Gives the job back without counting the attempt. It can be taken again after `millis`. */
  readonly release: (job: Conversion, millis: number) => Result<void>
  /** Records an object before it is stored. Returns false if another attempt has the job. */
  readonly addObject: (job: Conversion, key: string) => Result<boolean>
  /** Makes the attachment ready for posts. Returns false if it does not get this clip. */
  readonly finish: (job: Conversion, clip: Clip) => Result<boolean>
  readonly fail: (job: Conversion, reason: string) => Result<void>
  /** Returns the job's objects that the attachment does not have. Undefined while it waits for its clip. */
  readonly leftovers: (job: Conversion) => Result<ReadonlyArray<string> | undefined>
  /** Deletes the job, after its leftovers. The account's other jobs go to the end of the queue. */
  readonly remove: (job: Conversion) => Result<void>
}>()("rookery/store/ConversionStore") {}
