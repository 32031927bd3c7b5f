/** Shows people who choose a new password what else opens their account. Whoever knew the old one may have added it. */
import type { Words } from "@rookery/domain/words/Words"
import { type Method, opensAlone, type Provider } from "@rookery/store/logIn/LogInStore"
import type { Fields } from "../../../http/input/Fields.ts"
import * as Input from "../../../http/input/Input.ts"
import * as SanctionTexts from "../../moderation/sanctions/SanctionTexts.ts"
import { html, type Markup } from "../../pages/Html.ts"

export interface Ways {
  readonly methods: ReadonlyArray<Method>
  readonly provider: Provider | undefined
  /** The address of the staff. */
  readonly contact: string
}

const fieldOf = ({ id }: Method): string => `end_${id}`

/** Returns the methods whose boxes are ticked. */
export const chosenIn = (fields: Fields, methods: ReadonlyArray<Method>): ReadonlyArray<bigint> => {
  const form = Input.texts(...methods.map(fieldOf))(fields)
  return methods.filter((method) => form[fieldOf(method)] === "1").map(({ id }) => id)
}

const nameOf = (words: Words, { provider }: Ways, { createdAt, kind, name }: Method): string => {
  const date = SanctionTexts.timeOf(createdAt, words)
  if (kind === "sso") return words.otherWays.sso(name === provider?.issuer ? provider.name : name, date)
  return kind === "passkey" ? words.otherWays.passkey(name, date) : words.otherWays.totp(date)
}

const list = (items: ReadonlyArray<string>): Markup => html`<ul>${items.map((item) => html`<li>${item}</li>`)}</ul>`

/** A link in a mail cannot end these: it would be enough to get past the second factor. */
const secondSteps = (words: Words, ways: Ways): Markup | undefined => {
  const { notMine, recovery, secondStep } = words.otherWays
  const codes = ways.methods.filter(({ kind }) => kind === "recovery").length
  const names = ways.methods.filter((one) => one.kind !== "recovery" && !opensAlone(one))
    .map((one) => nameOf(words, ways, one))
  const items = codes === 0 ? names : [...names, recovery(codes)]
  return items.length === 0
    ? undefined
    : html`<p>${secondStep}</p>${list(items)}<p class="hint">${notMine(ways.contact)}</p>`
}

const section = (words: Words, ways: Ways, alone: (methods: ReadonlyArray<Method>) => Markup): Markup => {
  const methods = ways.methods.filter(opensAlone)
  return ways.methods.length === 0 ? html`` : html`<h2>${words.otherWays.title}</h2>
${methods.length === 0 ? undefined : alone(methods)}${secondSteps(words, ways)}`
}

/** The part of the form. `chosen` stay ticked after a refused password. */
export const choice = (words: Words, ways: Ways, chosen: ReadonlyArray<bigint>): Markup => {
  const { end, hint, lastFactor } = words.otherWays
  const box = (method: Method) =>
    html`<label class="check"><input type="checkbox" name="${fieldOf(method)}" value="1"${
      chosen.includes(method.id) ? html` checked` : undefined
    }> ${end(nameOf(words, ways, method))}</label>`
  return section(
    words,
    ways,
    (methods) =>
      html`<p>${hint}</p>${methods.map(box)}${
        methods.some(({ kind }) => kind === "passkey") ? html`<p class="hint">${lastFactor}</p>` : undefined
      }`
  )
}

export const remaining = (words: Words, ways: Ways): Markup =>
  section(
    words,
    ways,
    (methods) => html`<p>${words.otherWays.remain}</p>${list(methods.map((one) => nameOf(words, ways, one)))}`
  )
