/** Types of ids, so that the compiler tells them apart. */
import { Schema } from "effect"
import * as Snowflake from "./Snowflake.ts"

const Id = Schema.BigInt.check(Schema.isBetweenBigInt({ minimum: 1n, maximum: Snowflake.idMax }))

export const AccountId = Id.pipe(Schema.brand("AccountId"))
export type AccountId = typeof AccountId.Type

export const PostId = Id.pipe(Schema.brand("PostId"))
export type PostId = typeof PostId.Type

export const MediaId = Id.pipe(Schema.brand("MediaId"))
export type MediaId = typeof MediaId.Type

/** A client app. Each datacenter numbers its apps itself. */
export const AppId = Id.pipe(Schema.brand("AppId"))
export type AppId = typeof AppId.Type

/**
 * An account's number within its datacenter: 32 bits, counted from 1 without large gaps. Follower sets, windows and
 * deliveries use it because it is smaller than an id. Other datacenters never see it.
 */
export const LocalNo = Schema.Int.check(Schema.isBetween({ minimum: 1, maximum: 0xffff_ffff })).pipe(
  Schema.brand("LocalNo")
)
export type LocalNo = typeof LocalNo.Type
