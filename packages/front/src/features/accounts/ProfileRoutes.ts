/** Reads and changes the caller's own account and preferences. */
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { AttachmentStore, ProfilePicture } from "@rookery/store/media/AttachmentStore"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { unauthorized } from "../../http/Errors.ts"
import { core, documented, personal, type Request, type Route, withFiles, withRateClass } from "../../http/Route.ts"
import type { Account as Person } from "../auth/Identity.ts"
import type { MediaUpload } from "../media/MediaUpload.ts"
import { activeAccount, ownAccount } from "../RouteSteps.ts"
import * as AccountChanges from "./AccountChanges.ts"
import * as AccountJson from "./AccountJson.ts"
import * as AccountSchemas from "./AccountSchemas.ts"
import * as CropInput from "./CropInput.ts"
import * as ProfileInput from "./ProfileInput.ts"

interface Needs extends Pick<Deps, "accounts" | "bus" | "hydration" | "settings"> {
  readonly attachments: AttachmentStore["Service"]
  readonly mediaUpload: MediaUpload
  readonly relations: RelationStore["Service"]
}

type Render<A> = (row: AccountRow) => Effect.Effect<A, StoreError>

const read = <A>(deps: Needs, path: string, scope: string, render: Render<A>) =>
  personal(
    "GET",
    path,
    scope,
    (_, me) => Effect.map(Effect.flatMap(ownAccount(deps, me), render), (answer) => Answer.json(answer))
  )

const pictures: ReadonlyArray<ProfilePicture> = ["avatar", "header"]

/** Returns the uploaded files. Forms send an empty file if none was chosen, so empty files are ignored. */
const uploadsOf = (request: Request) =>
  pictures.flatMap((which) => {
    const file = request.files.get(which)
    return file === undefined || file.length === 0 ? [] : [{ which, file }]
  })

/** Announces that the account changed, and answers with it as its owner sees it. */
const changed = <A>(deps: Needs, me: Person, row: AccountRow, render: Render<A>) =>
  Effect.gen(function*() {
    yield* AccountChanges.profile(deps, me)
    return Answer.json(yield* render(row))
  })

const pictureFields = {
  avatar: "A picture",
  header: "A wide picture",
  note: "The text of the profile",
  ...CropInput.descriptions
}

const update = <A>(deps: Needs, path: string, render: Render<A>) =>
  withRateClass(
    "upload",
    withFiles(
      pictures,
      personal("PATCH", path, "write:accounts", (request, me) =>
        Effect.gen(function*() {
          const input = yield* ProfileInput.decode(request.fields)
          const [change, parts] = [yield* ProfileInput.changeOf(input), yield* CropInput.partsOf(request, input)]
          for (const { file, which } of uploadsOf(request)) {
            yield* deps.mediaUpload.setPicture(me.id, which, file, parts[which])
          }
          const row = yield* deps.accounts.update(me.id, change)
          return row === undefined ? yield* Effect.fail(unauthorized()) : yield* changed(deps, me, row, render)
        }))
    )
  )

const removePicture = <A>(deps: Needs, which: ProfilePicture, render: Render<A>) =>
  personal("DELETE", `/api/v1/profile/${which}`, "write:accounts", (_, me) =>
    Effect.gen(function*() {
      yield* deps.attachments.setProfilePicture(me.id, which, null)
      return yield* changed(deps, me, yield* activeAccount(deps, me.id), render)
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const credentials = (row: AccountRow) =>
    Effect.map(deps.relations.ownState(row.id), ({ followRequests, safetyModeEnd }) => ({
      ...AccountJson.credentials(row, deps.settings, followRequests),
      ...safetyModeEnd && { safety_mode_ends_at: safetyModeEnd.toISOString() }
    }))
  const profile = (row: AccountRow) => Effect.succeed(AccountJson.profile(row, deps.settings))
  return [
    documented(core(read(deps, "/api/v1/accounts/verify_credentials", "profile", credentials)), {
      summary: "My account",
      answer: AccountSchemas.CredentialAccount
    }),
    documented(update(deps, "/api/v1/accounts/update_credentials", credentials), {
      summary: "Change my account. Fields that are left out stay as they are",
      input: ProfileInput.decode,
      fields: pictureFields,
      answer: AccountSchemas.CredentialAccount
    }),
    documented(read(deps, "/api/v1/profile", "profile", profile), {
      summary: "My profile, as I typed it",
      answer: AccountSchemas.Profile
    }),
    documented(update(deps, "/api/v1/profile", profile), {
      summary: "Change my profile. Fields that are left out stay as they are",
      input: ProfileInput.decode,
      fields: pictureFields,
      answer: AccountSchemas.Profile
    }),
    ...pictures.map((which) =>
      documented(removePicture(deps, which, credentials), {
        summary: `Remove my ${which}`,
        answer: AccountSchemas.CredentialAccount
      })
    ),
    documented(
      // Clients need it to post: it has the default audience.
      core(read(deps, "/api/v1/preferences", "read:accounts", (row) => Effect.succeed(AccountJson.preferences(row)))),
      { summary: "My defaults for all clients", answer: AccountSchemas.Preferences }
    )
  ]
}
