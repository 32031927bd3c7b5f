/** The steps of an import that concern pictures: it checks their files with the lines, and stores them later. */
import * as TerminalText from "@rookery/domain/text/TerminalText"
import * as ImportUploads from "@rookery/front/features/media/ImportUploads"
import * as ImportPictures from "@rookery/store/imports/ImportPictures"
import type { Writer } from "@rookery/store/imports/ImportWriter"
import type * as Staging from "@rookery/store/imports/Staging"
import { type MediaStore, readPart } from "@rookery/store/media/MediaStore"
import * as NewestUploads from "@rookery/store/media/NewestUploads"
import type { StoreError } from "@rookery/store/StoreError"
import { Array, Effect, type Result, Stream } from "effect"
import { AdminError } from "../AdminError.ts"
import * as ProgressBar from "../ProgressBar.ts"
import type { Line } from "./Fields.ts"
import * as PictureFolder from "./PictureFolder.ts"
import * as Records from "./Records.ts"

export interface Options {
  /** Has the pictures that the file names. */
  readonly folder: string
  readonly objects: MediaStore["Service"]
  readonly settings: ImportUploads.Settings
}

/** `check` and `read` fail with a message that names the file. */
export interface Pictures extends PictureFolder.PictureFolder {
  readonly uploads: ImportPictures.Uploads<AdminError | StoreError>
}

const refuse = (message: string): AdminError => new AdminError({ message })

const unnamed = () => Effect.fail("name the folder of the pictures with --pictures")
const unchecked = () => Effect.die("a line with a picture has passed the check without a folder")
const none: Pictures = { check: unnamed, read: unnamed, uploads: { forPost: unchecked, forProfile: unchecked } }

/** Without the server's settings, an import would store its pictures in the wrong place, and an export would find none. */
export const requireServersStore = Effect.fnUntraced(function*(objects: Pick<MediaStore["Service"], "get">) {
  const keys = yield* NewestUploads.keys
  for (const key of keys) if ((yield* readPart(objects, key, { start: 0, end: 0 })) !== undefined) return
  if (keys.length === 0) return
  return yield* refuse(
    "the media store lacks the server's newest pictures: set DATA_DIR, MEDIA_FOLDER or the settings of S3 as for the server"
  )
})

/** Without options, each line with a picture is bad. */
export const open = Effect.fnUntraced(function*(options: Options | undefined) {
  if (options === undefined) return none
  const folder = yield* PictureFolder.open(options.folder, options.settings.limits)
  yield* requireServersStore(options.objects)
  const named = <A>(use: (file: string) => Effect.Effect<A, string>) => (file: string) =>
    Effect.mapError(use(file), (cause) => `${TerminalText.escaped(JSON.stringify(file.slice(-60)))}: ${cause}`)
  const [check, read] = [named(folder.check), named(folder.read)]
  const uploads = yield* ImportUploads.make(options, (file) => Effect.mapError(read(file), refuse), refuse)
  const pictures: Pictures = { check, read, uploads }
  return pictures
})

/** Turns the lines whose pictures cannot be used into bad ones. */
export const checkLines = Effect.fnUntraced(
  function*(pictures: Pictures, results: ReadonlyArray<Result.Result<Records.Checked, Staging.BadLine>>) {
    const check = ({ files, line }: Records.Checked) =>
      Effect.result(Effect.forEach(
        files,
        ([field, file]) =>
          Effect.mapError(pictures.check(file), (cause) => ({ line, reason: Records.about(field, cause) }))
      ))
    const good = Array.getSuccesses(results)
    const pictured = good.filter(({ files }) => files.length > 0)
    const refused = Array.getFailures(yield* Effect.forEach(pictured, check, { concurrency: ImportPictures.atOnce }))
    const lines = new Set(refused.map(({ line }) => line))
    return { good: good.filter(({ line }) => !lines.has(line)), bad: [...Array.getFailures(results), ...refused] }
  }
)

const ofProfile = ({ account, data }: Staging.Resolved): ReadonlyArray<ImportPictures.OfProfile> =>
  (["avatar", "header"] as const).flatMap((which) => {
    const picture = (JSON.parse(data) as Line<"person">)[which]
    return picture === undefined ? [] : [{ ...picture, account: account!, which }]
  })

/** Returns how many profile pictures the file has, and how many were new. `people` is the number of its people. */
export const writeProfiles = (writer: Writer<AdminError>, staging: Staging.Staging, people: number) =>
  ProgressBar.withSteps(Effect.fnUntraced(function*(onStep) {
    let [lines, written, seen] = [0, 0, 0]
    const batches = Stream.flatMap(
      staging.picturedPeople,
      (batch) => Stream.fromIterable(Array.chunksOf(batch, ImportPictures.perBatch / 2))
    )
    yield* Stream.runForEach(
      batches,
      Effect.fnUntraced(function*(batch) {
        const pictures = batch.flatMap(ofProfile)
        written += yield* writer.profilePictures(pictures)
        lines += pictures.length
        onStep("profile pictures", (seen += batch.length) / people)
      })
    )
    return { lines, written }
  }))

/** Splits a batch of posts, in its order, so that no part has more pictures than a writer takes at once. */
export const split = <Post extends { readonly pictures?: ReadonlyArray<unknown> } | undefined>(
  batch: ReadonlyArray<Post>
): ReadonlyArray<ReadonlyArray<Post>> => {
  const parts: Array<Array<Post>> = [[]]
  let pictures = 0
  for (const post of batch) {
    const own = post?.pictures?.length ?? 0
    pictures += own
    if (pictures > ImportPictures.perBatch) {
      parts.push([])
      pictures = own
    }
    parts.at(-1)!.push(post)
  }
  return parts
}
