/** Texts of the pages for second factors, passkeys and single sign-on. */
import type { Texts } from "./en.ts"

export const es: Texts = {
  secondStep: "Confirma que eres tú",
  code: "Código",
  codeHint: "Los seis dígitos de tu aplicación de autenticación o un código de recuperación.",
  recoveryCode: "Código de recuperación",
  recoveryHint: "Por si no tienes tu llave de acceso a mano. Cada código sirve una vez.",
  wrongCode: "Ese código es incorrecto o ya se ha usado.",
  tooManyCodes:
    "Demasiados códigos incorrectos. Inténtalo más tarde, o usa una llave de acceso o un código de recuperación.",
  lostAll: (server) => `¿Lo has perdido todo? Quienes administran ${server} pueden restablecerlo.`,
  withPasskey: "Entrar con una llave de acceso",
  usePasskey: "Usar una llave de acceso",
  noPasskey: "No se ha usado ninguna llave de acceso. Inténtalo de nuevo.",
  wrongPasskey: "Esa llave de acceso no es válida aquí.",
  passkeysUnsupported: "Las llaves de acceso requieren un navegador compatible y JavaScript.",
  withProvider: (provider) => `Entrar con ${provider}`,
  isNew: (provider) => `${provider} ha confirmado quién eres. Elige el nombre que verán los demás aquí.`,
  linkInstead: (provider) => `Entra con su contraseña y vincula ${provider} en los ajustes.`,
  addressRefused: (address, problem) => `No se puede usar tu dirección ${address}. ${problem}`,
  linkedToOther: (provider) => `Esta cuenta de ${provider} ya está vinculada a otra cuenta de aquí.`,
  notYours: (provider) => `Esta cuenta de ${provider} no es la que está vinculada a tu cuenta de aquí.`,
  stopped: "No ha funcionado",
  expired: "Este inicio de sesión ha caducado o empezó en otro navegador. Vuelve a empezar."
}
