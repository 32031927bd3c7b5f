import { useEffect, useState } from "react"

const pauseMillis = 300

/** Returns the value as it was at the last pause in the typing. */
export const useSettled = <T>(value: T): T => {
  const [settled, setSettled] = useState(value)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), pauseMillis)
    return () => clearTimeout(timer)
  }, [value])
  return settled
}
