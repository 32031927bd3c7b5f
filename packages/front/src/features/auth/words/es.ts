import type { Words } from "./en.ts"

export const es: Words = {
  language: { code: "es", direction: "ltr" },

  logIn: "Iniciar sesión",
  logInTo: (server) => `Inicia sesión en ${server}`,
  name: "Nombre de usuario o correo electrónico",
  password: "Contraseña",
  newHere: "¿Primera vez aquí?",
  backTo: (server) => `Volver a ${server}`,
  wrongPassword: "El nombre de usuario o la contraseña no son correctos.",
  tooManyGuesses:
    "Demasiadas contraseñas incorrectas. Inténtalo más tarde, o desde un dispositivo o una red donde ya hayas iniciado sesión.",
  outdated: "La página llevaba demasiado tiempo abierta. Inténtalo de nuevo.",
  failed: () => "Ahora no es posible. Inténtalo más tarde.",

  signUp: "Crear una cuenta",
  join: (server) => `Únete a ${server}`,
  username: "Nombre de usuario",
  usernameHint: "Letras, números y guiones bajos. No podrás cambiarlo después.",
  email: "Correo electrónico",
  passwordHint: (min) =>
    `Al menos ${min} caracteres. Unas palabras al azar son fáciles de recordar y difíciles de adivinar.`,
  agreement: "Trataré a los demás con respeto",
  create: "Crear cuenta",
  haveAccount: "¿Ya tienes una cuenta?",
  closed: (server) => `${server} no admite cuentas nuevas`,
  closedHint: "Por ahora, solo quienes administran este servidor pueden crear cuentas.",

  blank: "Este campo no puede estar vacío.",
  taken: "Ya está en uso.",
  reserved: "Este nombre está reservado.",
  notAccepted: "Debes aceptarlo.",
  tooShort: (min) => `Usa al menos ${min} caracteres.`,
  tooLong: (max) => `Usa como máximo ${max} caracteres.`,
  badUsername: "Usa solo letras sin tildes ni eñes, números y guiones bajos.",
  badEmail: "Esta dirección de correo no es válida.",
  badPassword: "Esta contraseña es fácil de adivinar: es muy común, o poco más que un nombre.",

  forgot: "¿Olvidaste tu contraseña?",
  askOperators: (server) =>
    `Quienes administran ${server} pueden darte un enlace para elegir otra. Escríbeles e indica tu nombre de usuario:`,
  forgotHint: "Te enviaremos un enlace para elegir otra.",
  sendLink: "Enviar el enlace",
  tooManyMails: "Ya hemos enviado varios correos. Mira en el correo no deseado, o inténtalo dentro de una hora.",
  sent: "Revisa tu correo",
  sentHint:
    "Si alguien tiene aquí ese nombre o esa dirección, recibirá un enlace por correo. Funciona durante una hora.",
  nothingThere: "¿No llega nada en unos minutos? Mira en el correo no deseado.",
  tryAnother: "Probar con otra dirección",
  reset: "Elige una contraseña nueva",
  resetHint: (account) => `Para tu cuenta ${account}. Se cerrará la sesión en todas las aplicaciones y navegadores.`,
  newPassword: "Contraseña nueva",
  save: "Guardar",
  expired: "Este enlace ya no funciona",
  expiredHint: "Cada enlace funciona una vez, y solo durante una hora.",
  askAgain: "Pedir otro",
  saved: "Tu contraseña nueva está guardada",
  savedHint: "Ya puedes iniciar sesión con ella en tu aplicación.",

  consent: {
    asks: (app) => `${app} quiere usar tu cuenta.`,
    question: (app) => `¿Permitir que ${app} use tu cuenta?`,
    unnamed: "Una aplicación sin nombre",
    loggedInAs: (account) => `Has iniciado sesión como ${account}.`,
    otherAccount: "Usar otra cuenta",
    goesTo: (place) => `Recibirá el acceso: ${place}.`,
    website: (host) => `el sitio web ${host}`,
    app: (scheme) => `la aplicación de este dispositivo que abre los enlaces ${scheme}`,
    program: (computer) => `un programa de ${computer}`,
    thisComputer: "este ordenador",
    person: (you) => `${you}, como código para copiar`,
    you: "tú",
    cautions: {
      website: "Las aplicaciones eligen su propio nombre. Continúa solo si conoces esta dirección y confías en ella.",
      app:
        "Las aplicaciones eligen su propio nombre. Continúa solo si acabas de iniciar esto en una aplicación de confianza.",
      computer:
        "Las aplicaciones eligen su propio nombre. Continúa solo si acabas de iniciar esto en un programa de confianza.",
      person:
        "Quien tenga el código podrá usar tu cuenta. Escríbelo solo en una aplicación de confianza y no se lo envíes a nadie."
    },
    able: "Podrá:",
    scopes: {
      "profile": "Ver tu nombre y tu foto",
      "read": "Ver todo lo que tú puedes ver",
      "write": "Publicar, editar y eliminar en tu nombre",
      "follow": "Cambiar a quién sigues, bloqueas y silencias",
      "push": "Recibir tus notificaciones",
      "admin:read": "Ver lo que ve la moderación",
      "admin:write": "Actuar como moderador"
    },
    see: (what) => `Ver: ${what}`,
    change: (what) => `Cambiar: ${what}`,
    moderation: (what) => `Moderación – ${what}`,
    allow: "Autorizar",
    deny: "Denegar",
    code: "Código de autorización",
    copyCode: (app) => `Copia este código en ${app}`,
    codeHint: "Sirve una sola vez y caduca en unos minutos. No lo compartas con nadie.",
    denied: "Denegado",
    deniedHint: (app) => `${app} no ha recibido acceso a tu cuenta. Puedes cerrar esta página.`,
    stale: "Esta página ha caducado",
    startAgain: "Empezar de nuevo",
    staleHint: "Si vuelves a llegar aquí, puede que las cookies estén desactivadas en este navegador.",
    refused: "Esta solicitud no es válida",
    refusedHint: "La aplicación que te ha traído aquí ha cometido un error. Prueba a empezar de nuevo desde ella.",
    goBack: "Volver",
    goBackTo: (place) => `(${place})`
  }
}
