/** Hashes of the devices and networks that an account has used. `LoginThrottle.ts` counts their guesses separately. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { networkOf } from "../../http/ClientAddress.ts"
import * as Secrets from "../auth/Secrets.ts"

/** It includes the account, so the table does not show which accounts share a place. */
const hashOf = (account: AccountId, place: string): string => Secrets.digest(`${account} ${place}`)

export const ofDevice = (account: AccountId, device: string): string => hashOf(account, `device ${device}`)

export const ofNetwork = (account: AccountId, address: string): string =>
  hashOf(account, `network ${networkOf(address)}`)
