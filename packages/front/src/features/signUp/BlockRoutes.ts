/** Mastodon's admin API for blocks of mail domains, canonical addresses and networks. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { AuditInfo } from "@rookery/store/moderation/ModerationStore"
import type { BlockList, CanonicalBlock, DomainBlock, IpBlock } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { isAmong } from "../../http/ClientAddress.ts"
import { type ApiError, notFound } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import type { Exactly } from "../../http/json/Mismatches.ts"
import * as Output from "../../http/Output.ts"
import { documented, type Request, type Route } from "../../http/Route.ts"
import { actOf, decodeReason, staffRoute } from "../moderation/AdminAccess.ts"
import { found, idIn, outdated, retryIfOutdated } from "../RouteSteps.ts"
import { networkIn } from "./BlockedNetworks.ts"
import * as EmailForms from "./EmailForms.ts"
import type { Joining } from "./Joining.ts"
import * as Lists from "./Lists.ts"
import * as SignUpSchemas from "./SignUpSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly joining: Joining
}

type Handle<A> = (request: Request, audit: AuditInfo) => Effect.Effect<A, ApiError | StoreError>

interface Kind<Block> {
  /** Names the path and the scopes. */
  readonly name: string
  /** Completes "a block of …". */
  readonly subject: string
  /** What `create`, `update` and `test` read. */
  readonly input: Input.Reader
  readonly required: ReadonlyArray<string>
  readonly answer: Output.Shape
  readonly blocks: BlockList<Block>
  readonly entityOf: (block: Block) => unknown
  readonly create: Handle<Block>
  readonly update?: Handle<Block>
  /** Returns the blocks that would match the request. */
  readonly test?: Handle<ReadonlyArray<Block>>
  readonly afterChange?: Effect.Effect<void, StoreError>
}

/** `routesOf` knows neither type, so the compiler compares them here. */
const shownAs = <Block, Described, A = never>(
  answer: Output.Shape<Described> & NoInfer<Exactly<A, Described>>,
  entityOf: (block: Block) => A
) => ({ answer, entityOf })

const routesOf = <Block extends { readonly id: bigint }>(deps: Needs, kind: Kind<Block>): ReadonlyArray<Route> => {
  const { afterChange = Effect.void, answer, blocks, create, entityOf, name, required, subject, test, update } = kind
  const input = [kind.input, decodeReason]
  const path = `/api/v1/admin/${name}`
  const json = <A, B>(method: Route["method"], at: string, scope: string, handle: Handle<A>, render: (a: A) => B) =>
    staffRoute(deps, "admin", method, path + at, `admin:${scope}:${name}`, (request, me) =>
      Effect.gen(function*() {
        const result = yield* handle(request, yield* actOf(request, me))
        if (scope === "write") yield* afterChange
        return Answer.json(render(result))
      }))
  const read: Handle<Block> = (request) => Effect.flatMap(Effect.flatMap(idIn(request), blocks.byId), found)
  const remove: Handle<boolean> = (request, audit) =>
    Effect.filterOrFail(
      Effect.flatMap(idIn(request), (id) => blocks.remove(id, audit)),
      Boolean,
      () => notFound()
    )
  return [
    documented(
      staffRoute(
        deps,
        "admin",
        "GET",
        path,
        `admin:read:${name}`,
        (request) => Lists.pageAnswer(deps, request, blocks.page, entityOf)
      ),
      { summary: `Every block of ${subject}`, input: Lists.decodePaging, answer: Output.paged(answer) }
    ),
    documented(json("GET", "/:id", "read", read, entityOf), {
      summary: `One block of ${subject}`,
      input: decodeReason,
      ignored: ["reason"],
      answer
    }),
    documented(json("POST", "", "write", create, entityOf), { summary: `Block ${subject}`, input, required, answer }),
    documented(json("DELETE", "/:id", "write", remove, () => ({})), {
      summary: `Remove a block of ${subject}`,
      input: decodeReason,
      answer: Output.empty
    }),
    ...update
      ? (["PUT", "PATCH"] as const).map((method) =>
        documented(json(method, "/:id", "write", update, entityOf), {
          summary: `Change a block of ${subject}`,
          input,
          answer
        })
      )
      : [],
    ...test
      ? [
        documented(json("POST", "/test", "read", test, (matches) => matches.map(entityOf)), {
          summary: `Find the blocks of ${subject}`,
          input,
          ignored: ["reason"],
          answer: Output.list(answer)
        })
      ]
      : []
  ]
}

const Typed = Input.maybe(Input.shortText(320))

const decodeDomain = Input.decoder(Schema.Struct({ domain: Typed, allow_with_approval: Input.maybe(Input.Flag) }))

const domains = ({ store: { emailBlocks } }: Joining, blocks: BlockList<DomainBlock>): Kind<DomainBlock> => ({
  name: "email_domain_blocks",
  subject: "a mail domain",
  input: decodeDomain,
  required: ["domain"],
  blocks,
  ...shownAs(SignUpSchemas.EmailDomainBlock, ({ allowsWithApproval, createdAt, domain, history, id }: DomainBlock) => ({
    id: String(id),
    domain,
    created_at: createdAt.toISOString(),
    allow_with_approval: allowsWithApproval,
    history: history.map(({ day, networks, uses }) => ({ day: `${day}`, accounts: `${networks}`, uses: `${uses}` }))
  })),
  create: (request, audit) =>
    Effect.gen(function*() {
      const input = yield* decodeDomain(request.fields)
      const domain = EmailForms.domainOf(input.domain ?? "")
      if (domain === undefined) return yield* refuse("Domain must be a name such as example.org", "invalid_address")
      const made = yield* emailBlocks.addDomain(domain, input.allow_with_approval ?? false, audit)
      return made ?? (yield* refuse("Domain has already been taken", "duplicate"))
    })
})

const decodeAddress = Input.decoder(Schema.Struct({ email: Typed, canonical_email_hash: Typed }))

const hashIn = (request: Request) =>
  Effect.flatMap(decodeAddress(request.fields), ({ canonical_email_hash: hash, email }) => {
    if (!email && hash) {
      return /^[0-9a-f]{64}$/i.test(hash)
        ? Effect.succeed(hash.toLowerCase())
        : refuse("Canonical email hash must be a SHA-256 in 64 hexadecimal digits")
    }
    const address = email?.trim() ?? ""
    return EmailAddress.isValid(address)
      ? Effect.succeed(EmailForms.canonicalHashOf(address))
      : refuse("Email must be an e-mail address", "invalid_address")
  })

const addresses = ({ store: { emailBlocks } }: Joining): Kind<CanonicalBlock> => ({
  name: "canonical_email_blocks",
  subject: "an e-mail address",
  input: decodeAddress,
  required: [],
  blocks: emailBlocks.canonical,
  ...shownAs(SignUpSchemas.CanonicalEmailBlock, ({ hash, id }: CanonicalBlock) => ({
    id: String(id),
    canonical_email_hash: hash
  })),
  create: (request, audit) =>
    Effect.gen(function*() {
      const made = yield* emailBlocks.addCanonical(yield* hashIn(request), audit)
      return made ?? (yield* refuse("Canonical email hash has already been taken", "duplicate"))
    }),
  test: (request) => Effect.flatMap(hashIn(request), emailBlocks.ofHash)
})

const decodeNetwork = Input.decoder(Schema.Struct({
  ip: Typed,
  severity: Input.maybe(Schema.Literals(SignUp.severities)),
  comment: Lists.Note,
  expires_in: Lists.Limit
}))

/** Fields that are left out keep their values of `before`. */
const networkBlockIn = (request: Request, before: Partial<IpBlock>) =>
  Effect.gen(function*() {
    const input = yield* decodeNetwork(request.fields)
    const ip = networkIn(input.ip ?? before.ip ?? "")
    const severity = input.severity ?? before.severity
    if (ip === undefined) {
      return yield* refuse("Ip must be an address, or a network such as 192.0.2.0/24", "invalid_address")
    }
    if (severity === undefined) return yield* refuse(`Severity must be one of ${SignUp.severities.join(", ")}`)
    if (severity === "no_access" && isAmong([ip])(request.address())) {
      return yield* refuse(`Ip includes your own address, ${request.address()}: you would lock yourself out`)
    }
    const seconds = yield* Lists.limitOf("expires_in", input.expires_in, SignUp.expirySecondsMax)
    const kept = input.expires_in === undefined ? before.expiresAt ?? null : null
    const now = yield* Clock.currentTimeMillis
    const expiresAt = seconds === null ? kept : new Date(now + seconds * 1_000)
    return { ip, severity, comment: input.comment ?? before.comment ?? "", expiresAt }
  })

const networks = ({ networks: inMemory, store: { ipBlocks } }: Joining): Kind<IpBlock> => {
  const save = (request: Request, audit: AuditInfo, before?: IpBlock) =>
    Effect.gen(function*() {
      const saved = yield* ipBlocks.save(before, yield* networkBlockIn(request, before ?? {}), audit)
      if (saved === "Taken") return yield* refuse("Ip has already been taken", "duplicate")
      if (saved === "Full") {
        return yield* refuse(
          `There are ${SignUp.ipBlocksMax} blocks of networks: remove one first`,
          "limit_reached",
          SignUp.ipBlocksMax
        )
      }
      return saved === "Outdated" ? yield* Effect.fail(outdated) : saved
    })
  return {
    name: "ip_blocks",
    subject: "a network",
    input: decodeNetwork,
    required: ["ip", "severity"],
    blocks: ipBlocks,
    ...shownAs(SignUpSchemas.IpBlock, ({ comment, createdAt, expiresAt, id, ip, severity }: IpBlock) => ({
      id: String(id),
      ip,
      severity,
      comment,
      created_at: createdAt.toISOString(),
      expires_at: expiresAt?.toISOString() ?? null
    })),
    create: save,
    update: (request, audit) =>
      Effect.gen(function*() {
        return yield* save(request, audit, yield* found(yield* ipBlocks.byId(yield* idIn(request))))
      }).pipe(retryIfOutdated),
    afterChange: inMemory.reload
  }
}

export const routes = (deps: Needs, domainBlocks: BlockList<DomainBlock>): ReadonlyArray<Route> => [
  ...routesOf(deps, domains(deps.joining, domainBlocks)),
  ...routesOf(deps, addresses(deps.joining)),
  ...routesOf(deps, networks(deps.joining))
]
