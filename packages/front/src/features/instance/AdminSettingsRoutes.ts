/** Lets the owner read and change the server's name, description, contact address and options. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as InstanceSettings from "@rookery/domain/instance/InstanceSettings"
import { fileMegabytesMax } from "@rookery/domain/instance/OptionLimits"
import * as SignUp from "@rookery/domain/signUp/SignUp"
import { Effect, Record, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { type Detail, invalid, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import type { Route } from "../../http/Route.ts"
import { optionsOf } from "../../Settings.ts"
import { megabyte } from "../files/AcceptedFiles.ts"
import * as BackendOnly from "../membersOnly/BackendOnly.ts"
import { forRole } from "../moderation/AdminAccess.ts"
import { modeOf } from "../signUp/Joining.ts"
import type { Instance } from "./Instance.ts"
import { contactOf } from "./InstanceJson.ts"
import * as InstanceSchemas from "./InstanceSchemas.ts"
import { fieldNames, read, readOptions } from "./SettingsInput.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly instance: Instance
}

const decode = Input.decoder(Schema.Struct({
  title: Schema.optionalKey(Input.Text),
  description: Schema.optionalKey(Input.Text),
  contact_email: Schema.optionalKey(Input.Text)
}))

const megabytesMax = ({ limits }: Needs["settings"]): number =>
  Math.min(fileMegabytesMax, Math.ceil(limits.uploadBytesMax / megabyte))

/** Reads the database first: another front may have saved a change a moment ago. */
const shown = ({ instance, settings }: Needs) =>
  Effect.map(instance.reload, () =>
    Answer.json({
      title: settings.title,
      description: settings.description,
      contact_email: contactOf(settings),
      ...optionsOf(settings),
      sign_up: modeOf(settings),
      sign_up_limited: instance.isSignUpLimited === true,
      backend_only: settings.isBackendOnly === true,
      post_characters_max: settings.postCharactersMax,
      post_characters_fixed: settings.isPostLengthFixed === true,
      file_megabytes_max: megabytesMax(settings),
      sends_mail: settings.mail !== undefined,
      fixed_by: Record.mapEntries(fieldNames, (field, name) => [field, settings.fixedBy?.[name] ?? null])
    }))

const fixed = (variable: string): Detail => ({
  error: "ERR_FIXED",
  description: `is set by the environment variable ${variable}`
})

const noAccount = (id: string): Detail => ({ error: "ERR_INVALID", description: `names ${id}, which is no account` })

/** An account that was deleted after it was saved does not keep the list from being changed. */
const unknownAmong = ({ accounts, settings }: Needs, ids: ReadonlyArray<string>) => {
  const added = ids.filter((id) => !optionsOf(settings).suggested_accounts.includes(id))
  return Effect.map(
    added.length === 0 ? Effect.succeed([]) : accounts.byIds(added.map((id) => AccountId.make(BigInt(id)))),
    (rows) => added.filter((id) => !rows.some((row) => String(row.id) === id))
  )
}

/** A value that stays as it is does not keep the other settings from being saved. */
const fileSizeProblems = ({ settings }: Needs, megabytes: number | undefined) => {
  const max = megabytesMax(settings)
  if (megabytes === undefined || megabytes <= max || megabytes === optionsOf(settings).file_megabytes) return []
  const description = `must be at most ${max}, unless the environment variable MEDIA_MAX_BYTES is raised`
  return [["file_megabytes", [{ error: "ERR_INVALID", description }]] as const]
}

const update = (deps: Needs) =>
  forRole("owner")(deps, "PATCH", "settings", "admin:write", {
    summary: "Change the server's settings. Fields that are left out stay as they are",
    input: [decode, InstanceSchemas.sentOptions],
    fields: {
      title: `The server's name, at most ${InstanceSettings.lengthMax.title} characters`,
      description: `What it is for, at most ${InstanceSettings.lengthMax.description} characters`,
      contact_email: "A public e-mail address of the people who run it"
    },
    answer: InstanceSchemas.ServerSettings,
    errors: { 422: "`details` names what is wrong, also a value that the environment sets" }
  }, (request, me) =>
    Effect.gen(function*() {
      const input = yield* decode(request.fields)
      const { change, problems } = read((name) => input[fieldNames[name]])
      const overridden = InstanceSettings.names.flatMap((name) => {
        const variable = deps.settings.fixedBy?.[name]
        return variable === undefined || change[name] === undefined ? [] : [{ name, detail: fixed(variable) }]
      })
      const options = readOptions(request.fields)
      const isTooOpen = deps.instance.isSignUpLimited === true &&
        SignUp.admitsStrangers(options.change.sign_up ?? "closed")
      const isLengthFixed = deps.settings.isPostLengthFixed === true && options.change.post_characters_max !== undefined
      const unknown = yield* unknownAmong(deps, options.change.suggested_accounts ?? [])
      const refused = [
        ...unknown.slice(0, 1).map((id) => ["suggested_accounts", [noAccount(id)]] as const),
        ...isLengthFixed ? [["post_characters_max", [fixed("POST_TEXT_MAX")]] as const] : [],
        ...fileSizeProblems(deps, options.change.file_megabytes),
        ...isTooOpen ? [["sign_up", [fixed("REGISTRATIONS_OPEN")]] as const] : [],
        ...Object.keys(deps.settings.isBackendOnly === true ? BackendOnly.options : {})
          .filter((name) => name in options.change).map((name) => [name, [fixed("BACKEND_ONLY")]] as const),
        ...[...problems, ...overridden].map(({ detail, name }) => [fieldNames[name], [detail]] as const),
        ...options.problems.map(({ detail, name }) => [name, [detail]] as const)
      ]
      if (refused.length > 0) {
        const sentences = refused.map(([field, [{ description }]]) => `${field} ${description}`)
        return yield* Effect.fail(invalid(`Validation failed: ${sentences.join(", ")}`, Object.fromEntries(refused)))
      }
      if (options.change.staff_second_factor === true && !(yield* deps.accounts.secondFactor(me.id)).exists) {
        return yield* Effect.fail(
          withCode(invalid("Add a second factor to your own account before you require one"), "second_factor_required")
        )
      }
      yield* deps.instance.store.change(change, options.change, { by: me.id, reason: "" })
      return yield* shown(deps)
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  forRole("owner")(deps, "GET", "settings", "admin:read", {
    summary: "The server's settings",
    answer: InstanceSchemas.ServerSettings
  }, () => shown(deps)),
  update(deps)
]
