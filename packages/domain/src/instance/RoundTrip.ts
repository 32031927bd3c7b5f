/** The request with which `rookery doctor` finds out what a front sees behind the operator's proxy. */
import { Schema } from "effect"

export const path = "/api/x/doctor"

/** Proves that the caller has access to the database. */
export const keyHeader = "x-rookery-doctor"

/** The name of the file in a multipart body. */
export const fileName = "file"

export const Seen = Schema.Struct({
  version: Schema.String,
  publicUrl: Schema.String,
  /** The other end of the front's connection. */
  peer: Schema.Struct({ address: Schema.String, port: Schema.Number, isTrusted: Schema.Boolean }),
  /** The address that rate limits and logs use. */
  client: Schema.String,
  forwardedFor: Schema.Array(Schema.String),
  forwardedProto: Schema.NullOr(Schema.String),
  uploadBytesMax: Schema.Number,
  /** The size of the file that arrived. */
  uploadBytes: Schema.Number
})
export type Seen = typeof Seen.Type
