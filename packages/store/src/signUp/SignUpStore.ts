/** Who gets in. Each part has its interface and its SQL in a module of this folder. */
import { Context } from "effect"
import type { Addresses } from "./Addresses.ts"
import type { Applications } from "./Applications.ts"
import type { EmailBlocks } from "./EmailBlocks.ts"
import type { Invitations } from "./Invitations.ts"
import type { IpBlocks } from "./IpBlocks.ts"

export type { AddressState } from "./Addresses.ts"
export type { Application } from "./Applications.ts"
export type { BlockList } from "./BlockList.ts"
export type { CanonicalBlock, DomainBlock } from "./EmailBlocks.ts"
export type { Invitation, Invitations, InvitationUse } from "./Invitations.ts"
export type { IpBlock, NewIpBlock } from "./IpBlocks.ts"

export class SignUpStore extends Context.Service<SignUpStore, {
  readonly addresses: Addresses
  readonly applications: Applications
  readonly emailBlocks: EmailBlocks
  readonly invitations: Invitations
  readonly ipBlocks: IpBlocks
}>()("rookery/store/SignUpStore") {}
