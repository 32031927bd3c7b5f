/** Sends a form with Ctrl+Enter from each of its fields, and takes files that somebody drops on it. */
import { type RefObject, useEffectEvent, useLayoutEffect, useState } from "react"
import { isComposing } from "../fields/Composition.ts"

interface FormActions {
  readonly onSend: () => void
  readonly onFiles: (files: ReadonlyArray<File>) => void
}

/** Returns whether somebody drags files over the form. */
export const useForm = (form: RefObject<HTMLFormElement | null>, { onFiles, onSend }: FormActions): boolean => {
  const [isOver, setOver] = useState(false)
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey) || isComposing(event)) return
    event.preventDefault()
    onSend()
  })
  const onDrag = useEffectEvent((event: DragEvent): void => {
    if (event.dataTransfer?.types.includes("Files") !== true) return
    event.preventDefault()
    setOver(event.type === "dragover")
    if (event.type === "drop") onFiles([...event.dataTransfer.files])
  })
  useLayoutEffect(() => {
    const stop = new AbortController()
    const { signal } = stop
    form.current!.addEventListener("keydown", (event) => onKeyDown(event), { signal })
    for (const type of ["dragover", "dragleave", "drop"] as const) {
      form.current!.addEventListener(type, (event) => onDrag(event), { signal })
    }
    return () => stop.abort()
  }, [form])
  return isOver
}
