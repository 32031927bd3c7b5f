/** Reads and fills the fields of a form. Each has one text as its value, also a checkbox or a group of radio buttons. */

type Control = HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement

export interface Field {
  readonly name: string
  readonly controls: ReadonlyArray<Control>
  /** Whether it is a checkbox or a group of radio buttons. */
  readonly isChoice?: true
  readonly value: () => string
  /** What the field shows until somebody changes it: `defaultValue` or `defaultChecked`. */
  readonly initial: () => string
  readonly fill: (value: string) => void
}

/** Sets the value of a field, and runs its `onChange`. */
export const fill = (control: Control, value: string): void => {
  // React ignores an event after a plain assignment.
  Reflect.set(Object.getPrototypeOf(control) as object, "value", value, control)
  control.dispatchEvent(new Event(control instanceof HTMLSelectElement ? "change" : "input", { bubbles: true }))
}

/** Secrets are never kept. Nor is what the person cannot have typed, or a field that only sets another one. */
const isKept = (control: Control): boolean =>
  control.name !== "" && !control.matches(
    ":disabled, [readonly], [type=password], [type=hidden], [type=file], [autocomplete*=password], " +
      "[autocomplete=one-time-code], [data-not-kept]"
  )

const choiceOf = (name: string, boxes: ReadonlyArray<HTMLInputElement>): Field => ({
  name,
  controls: boxes,
  isChoice: true,
  value: () => boxes.find(({ checked }) => checked)?.value ?? "",
  initial: () => boxes.find(({ defaultChecked }) => defaultChecked)?.value ?? "",
  fill: (value) => boxes.find((box) => box.type === "checkbox" || box.value === value)?.click()
})

const fieldOf = (control: Control): Field => {
  const { name } = control
  if (control instanceof HTMLInputElement && control.type === "checkbox") {
    return choiceOf(`${name}=${control.value}`, [control])
  }
  const shared = { name, controls: [control], value: () => control.value }
  if (!(control instanceof HTMLSelectElement)) {
    const initial = (): string => control.defaultValue.replaceAll("\r\n", "\n")
    return { ...shared, initial, fill: (value) => fill(control, value) }
  }
  const options = [...control.options]
  return {
    ...shared,
    initial: () => (options.find(({ defaultSelected }) => defaultSelected) ?? options[0])?.value ?? "",
    fill: (value) => void (options.some((option) => option.value === value) && fill(control, value))
  }
}

/** Returns the fields that are kept, in the order of the document. */
export const fieldsIn = (root: Element): ReadonlyArray<Field> => {
  const controls = [...root.querySelectorAll<Control>("input, select, textarea")].filter(isKept)
  return controls.flatMap((control) => {
    if (control.type !== "radio") return [fieldOf(control)]
    const group = controls.filter(({ name }) => name === control.name) as Array<HTMLInputElement>
    return group[0] === control ? [choiceOf(control.name, group)] : []
  })
}
