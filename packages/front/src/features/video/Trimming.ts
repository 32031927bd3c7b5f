/** Chooses the packets of a track that a copy may have: none that an edit list hides. */
import * as Bunny from "mediabunny"
import * as Converter from "./Converter.ts"
import { roundingSeconds, type Span } from "./EditList.ts"

/** The sequence numbers of the first and the last packet, in decoding order. */
export interface Kept {
  readonly first: number
  readonly last: number
}

/** Sound can only be decoded with the packet or two before it. */
const leadInSeconds = 0.05

/** Camera apps may hide a recording's first frames, among them its key frame. Up to this length, such frames stay. */
const warmUpSeconds = 0.1

/** The last few frames before a cut may be decoded from a frame after it. They are dropped too, up to this length. */
const lostSecondsMax = 0.5

const isBefore = ({ duration, timestamp }: Bunny.EncodedPacket, start: number): boolean =>
  timestamp < start - roundingSeconds && timestamp + duration <= start + roundingSeconds

/** The time from which packets are kept. */
const startOf = async (track: Bunny.InputTrack, { start }: Span): Promise<number> => {
  if (!track.isVideoTrack()) return start - leadInSeconds
  const first = await track.getFirstTimestamp()
  return first >= start - warmUpSeconds - roundingSeconds ? Math.min(first, start) : start
}

/** Throws if frames that are shown cannot be decoded without hidden ones. */
export const keptOf = async (track: Bunny.InputTrack, span: Span): Promise<Kept> => {
  const isVideo = track.isVideoTrack()
  const [start, end] = [await startOf(track, span), span.end - roundingSeconds]
  let first: number | undefined
  let [last, isOver, isKeyHidden] = [-1, false, false]
  for await (const packet of new Bunny.EncodedPacketSink(track).packets(undefined, undefined, { metadataOnly: true })) {
    const { sequenceNumber, timestamp, type } = packet
    if (type === "key") isKeyHidden = isBefore(packet, start)
    if (timestamp >= end) isOver = true
    else if (isBefore(packet, start)) continue
    else if (isOver) {
      if (timestamp < end - lostSecondsMax) throw Converter.keepsHidden("off the end of")
    } else {
      // A frame is decoded from the frames since the latest key frame.
      if (isVideo && isKeyHidden) throw Converter.keepsHidden("off the start of")
      first ??= sequenceNumber
      last = sequenceNumber
    }
  }
  return { first: first ?? 0, last }
}
