/** Icons that only writing needs. They load with it. */
import arrowLeft from "@phosphor-icons/core/assets/regular/caret-left.svg?raw"
import arrowRight from "@phosphor-icons/core/assets/regular/caret-right.svg?raw"
import poll from "@phosphor-icons/core/assets/regular/chart-bar-horizontal.svg?raw"
import clock from "@phosphor-icons/core/assets/regular/clock.svg?raw"
import warning from "@phosphor-icons/core/assets/regular/eye-slash.svg?raw"
import globe from "@phosphor-icons/core/assets/regular/globe-simple.svg?raw"
import picture from "@phosphor-icons/core/assets/regular/image-square.svg?raw"
import paperclip from "@phosphor-icons/core/assets/regular/paperclip.svg?raw"
import plus from "@phosphor-icons/core/assets/regular/plus.svg?raw"
import thread from "@phosphor-icons/core/assets/regular/rows-plus-bottom.svg?raw"
import letters from "@phosphor-icons/core/assets/regular/text-aa.svg?raw"
import type { ReactNode } from "react"
import { Drawing } from "../parts/Icon.tsx"

const icons = { arrowLeft, arrowRight, clock, globe, letters, paperclip, picture, plus, poll, thread, warning }

export const WriteIcon = ({ name }: { readonly name: keyof typeof icons }): ReactNode => <Drawing svg={icons[name]} />
