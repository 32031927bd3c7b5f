/** Makes clips with the ffmpeg of this machine. */
import { requireServer } from "@rookery/cluster/servers/Debian"
import * as Clips from "@rookery/testkit/Clips"
import { Effect } from "effect"

export const makeClips = Effect.flatMap(requireServer("ffmpeg"), (ffmpeg) => Clips.make(ffmpeg, process.env))
