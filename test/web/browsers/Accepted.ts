export const inScripts = {}
export const inStyles = {}
