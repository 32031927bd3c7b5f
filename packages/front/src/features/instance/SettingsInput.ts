/** Reads and checks the server's settings, from the set-up page and from the API. */
import * as InstanceSettings from "@rookery/domain/instance/InstanceSettings"
import * as Options from "@rookery/domain/instance/Options"
import { Schema } from "effect"
import type { Detail } from "../../http/Errors.ts"
import type { Fields } from "../../http/input/Fields.ts"
import { blank } from "../logIn/passwords/NewPassword.ts"

/** The names in forms and in the API. */
export const fieldNames = { title: "title", description: "description", contactEmail: "contact_email" } as const

const detailOf = (name: InstanceSettings.Name, problem: InstanceSettings.Problem): Detail =>
  ({
    Blank: blank,
    TooLong: {
      error: "ERR_TOO_LONG",
      description: `is too long (maximum is ${InstanceSettings.lengthMax[name]} characters)`
    },
    Invalid: { error: "ERR_INVALID", description: "is not a valid e-mail address" }
  })[problem]

export interface SettingsInput {
  readonly change: Partial<InstanceSettings.InstanceSettings>
  readonly problems: ReadonlyArray<{ readonly name: InstanceSettings.Name; readonly detail: Detail }>
}

/** `typedFor` returns undefined for a setting that stays as it is. */
export const read = (typedFor: (name: InstanceSettings.Name) => string | undefined): SettingsInput => {
  const values = InstanceSettings.names.flatMap((name) => {
    const typed = typedFor(name)
    return typed === undefined ? [] : [[name, InstanceSettings.normalize(typed)] as const]
  })
  const problems = values.flatMap(([name, value]) => {
    const problem = InstanceSettings.problemOf(name, value)
    return problem === undefined ? [] : [{ name, detail: detailOf(name, problem) }]
  })
  return { change: Object.fromEntries(values), problems }
}

export interface OptionsInput {
  readonly change: Partial<Options.Options>
  readonly problems: ReadonlyArray<{ readonly name: Options.Name; readonly detail: Detail }>
}

/** Each option's definition judges its value, as it does for commands, so that one answer can name all problems. */
const sentOptions = Schema.decodeUnknownSync(
  Schema.Struct(Object.fromEntries(Options.names.map((name) => [name, Schema.optionalKey(Schema.Unknown)])))
)

export const readOptions = (fields: Fields): OptionsInput => {
  const sent = sentOptions(fields)
  const values = Options.names.filter((name) => sent[name] !== undefined).map((name) =>
    [name, Options.definitions[name].read(sent[name])] as const
  )
  const problems = values.filter(([, value]) => value === undefined).map(([name]) => ({
    name,
    detail: { error: "ERR_INVALID", description: `must be ${Options.definitions[name].allowed}` }
  }))
  return { change: Object.fromEntries(values), problems }
}
