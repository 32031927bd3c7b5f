/** Everybody reads the rules, and admins write them. */
import { hintMax, type Rule, rulesMax, textMax } from "@rookery/domain/community/Rules"
import type { RuleStore } from "@rookery/store/community/RuleStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { optionalText, refuse, requiredText } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, open, type Route, route } from "../../http/Route.ts"
import { actOf, administrative, decodeReason } from "../moderation/AdminAccess.ts"
import { found, idIn } from "../RouteSteps.ts"
import type { Community } from "./Community.ts"
import * as CommunitySchemas from "./CommunitySchemas.ts"
import * as Rules from "./Rules.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly community: Community
  readonly rules: RuleStore["Service"]
}

const decode = Input.decoder(Schema.Struct({
  text: Schema.optionalKey(Input.Text),
  hint: Schema.optionalKey(Input.Text),
  position: Schema.optionalKey(Input.WholeNumber)
}))

const fields = {
  text: `The rule, at most ${textMax} characters`,
  hint: `An explanation, at most ${hintMax} characters`
}

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const { community, rules, settings } = deps
  const list = () => Answer.json(Rules.inForce(settings).map(Rules.entity))
  const saved = (rule: Rule) => Effect.as(community.rules.reload, Answer.json(Rules.entity(rule)))
  return [
    documented(core(route("GET", "/api/v1/instance/rules", open, () => Effect.sync(list))), {
      summary: "The server's rules",
      answer: Output.list(CommunitySchemas.Rule)
    }),
    administrative(deps, "GET", "rules", "admin:read", {
      summary: "The rules, including changes that other fronts have saved a moment ago",
      answer: Output.list(CommunitySchemas.Rule)
    }, () => Effect.map(community.rules.reload, list)),
    administrative(
      deps,
      "POST",
      "rules",
      "admin:write",
      {
        summary: "Add a rule after the others",
        input: [decode, decodeReason],
        fields,
        required: ["text"],
        ignored: ["position"],
        answer: CommunitySchemas.Rule
      },
      Effect.fnUntraced(function*(request, me) {
        const input = yield* decode(request.fields)
        const text = yield* requiredText("Text", input.text ?? "", textMax)
        const hint = yield* optionalText("Hint", input.hint ?? "", hintMax)
        const rule = yield* rules.add({ text, hint }, yield* actOf(request, me))
        return yield* rule === undefined
          ? refuse(`There can be at most ${rulesMax} rules`, "limit_reached", rulesMax)
          : saved(rule)
      })
    ),
    administrative(
      deps,
      "PATCH",
      "rules/:id",
      "admin:write",
      {
        summary: "Change or move a rule. Fields that are left out stay as they are",
        input: [decode, decodeReason],
        fields: { ...fields, position: "Its place in the list, from 0" },
        answer: CommunitySchemas.Rule
      },
      Effect.fnUntraced(function*(request, me) {
        const { hint, position, text } = yield* decode(request.fields)
        const change = {
          ...(text === undefined ? {} : { text: yield* requiredText("Text", text, textMax) }),
          ...(hint === undefined ? {} : { hint: yield* optionalText("Hint", hint, hintMax) }),
          ...(position === undefined ? {} : { position: Math.max(0, Number(position)) })
        }
        return yield* saved(yield* found(yield* rules.change(yield* idIn(request), change, yield* actOf(request, me))))
      })
    ),
    administrative(
      deps,
      "DELETE",
      "rules/:id",
      "admin:write",
      {
        summary: "Delete a rule. Reports that cite it still name it",
        input: decodeReason,
        answer: CommunitySchemas.Rule
      },
      Effect.fnUntraced(function*(request, me) {
        return yield* saved(yield* found(yield* rules.remove(yield* idIn(request), yield* actOf(request, me))))
      })
    )
  ]
}
