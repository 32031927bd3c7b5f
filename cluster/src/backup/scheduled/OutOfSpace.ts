/** Tells a full disk or bucket from the other failures of a backup. */
import * as Disk from "@rookery/observe/Disk"
import { reasonOf } from "@rookery/observe/ReasonOf"

/** The text of `Paths.failureOf`, and those of object stores. S3 has no standard error code for a full bucket. */
const saysFull = /the disk is full|status 507|quota ?exceeded|storage ?full|storage cap exceeded/i

export const isOutOfSpace = (error: unknown): boolean => Disk.isCauseOf(error) || saysFull.test(reasonOf(error))
