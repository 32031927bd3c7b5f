/** The texts of the server's pages, mails and push messages in Spanish. */
import type { Texts } from "./en.ts"
import { problems } from "./problems/es.ts"

export const signUpModes = {
  question: "¿Quién puede crear una cuenta?",
  names: {
    open: "Abierto",
    approval: "Con aprobación",
    invitation: "Por invitación",
    closed: "Cerrado"
  },
  hints: {
    open: "Cualquiera puede registrarse.",
    approval: "Los moderadores revisan cada solicitud. Las personas invitadas no esperan.",
    invitation: "Solo quienes tengan un enlace de invitación.",
    closed: "Nadie, ni siquiera con invitación."
  },
  limited: "La variable de entorno REGISTRATIONS_OPEN excluye las dos primeras."
}

export const readers = {
  question: "¿Quién puede leer este servidor?",
  names: { members: "Solo los miembros", everybody: "Todo el mundo" },
  hints: {
    members: "No se puede leer nada sin iniciar sesión. El registro abierto pasa entonces a «Con aprobación».",
    everybody: "Las publicaciones y los perfiles públicos quedan a la vista de todo internet y de los buscadores."
  }
}

/** The web app shows these too. As an export of their own, they are all that its bundle takes from this file. */
export const sanctions: Texts["sanctions"] = {
  kinds: {
    none: { title: "Advertencia", effect: "La cuenta funciona como antes.", lifted: "Advertencia retirada" },
    sensitive: {
      title: "Archivos marcados como sensibles",
      effect: "Las imágenes y los vídeos de la cuenta se ocultan tras un aviso.",
      lifted: "Los archivos ya no se marcan como sensibles"
    },
    silence: {
      title: "Cuenta limitada",
      effect:
        "Solo sus seguidores ven las publicaciones de la cuenta en cronologías, hilos y búsquedas. Para seguir a alguien necesita aprobación.",
      lifted: "Limitación levantada"
    },
    disable: {
      title: "Cuenta congelada",
      effect: "La cuenta no se puede usar. Su perfil y sus publicaciones siguen visibles.",
      lifted: "Cuenta descongelada"
    },
    suspend: {
      title: "Cuenta suspendida",
      effect: "La cuenta no se puede usar, y su perfil y sus publicaciones están ocultos.",
      lifted: "Suspensión levantada"
    },
    delete_statuses: {
      title: "Publicación eliminada",
      effect: "El equipo de moderación ha eliminado una publicación de la cuenta.",
      lifted: "Tu publicación se eliminó por error"
    }
  },
  roles: {
    none: "Ya no formas parte del equipo",
    moderator: "Ahora eres moderador",
    admin: "Ahora eres administrador",
    owner: "Ahora eres propietario de este servidor"
  },
  groupDeleted: (name: string) => `Se ha eliminado tu grupo ${name}`,
  renamed: (name: string) => `Tu nombre de usuario ahora es ${name}. Úsalo para iniciar sesión`,
  broughtBack: (day: string) =>
    `Tu cuenta se ha recuperado de una copia de seguridad del ${day}. Revisa tu contraseña, tus bloqueos y tus seguidores`,
  appeals: {
    pending: "La apelación espera una decisión",
    approved: "La apelación fue aceptada",
    rejected: "La apelación fue rechazada"
  },
  title: "Estado de la cuenta",
  none: "No hay advertencias ni sanciones",
  until: (time) => `Hasta el ${time}`,
  forGood: "Sin fecha de fin",
  ended: "Finalizada",
  lifted: "Levantada",
  rules: "Normas incumplidas:",
  postOf: (time: string) => `Publicación del ${time}`,
  postDeleted: "Eliminada",
  attachments: (count: string) => `Adjuntos: ${count}`,
  appealLabel: "¿Por qué debería levantarse? Puedes apelar una vez.",
  appeal: "Enviar apelación"
}

export const es: Texts = {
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
  refusals: {
    tooMany: "Han llegado demasiadas solicitudes desde tu red.",
    invitationPasses: "Con un enlace de invitación del equipo puedes registrarte ahora mismo.",
    busy: "El servidor está ocupado o no está disponible en este momento.",
    retry: (when) => `Puedes volver a intentarlo ${when}.`,
    reload: "Recarga entonces esta página para enviar el formulario de nuevo.",
    tooLarge: "El formulario era demasiado grande. Vuelve atrás y acorta lo que has escrito.",
    damaged: "El formulario no ha llegado completo. Vuelve atrás y envíalo de nuevo.",
    staffOnly: "Solo el equipo puede iniciar sesión en este servidor.",
    noAccess: "Tu red no tiene acceso a este servidor. Usa otra, o pregunta a quienes lo administran."
  },
  unreachable: {
    other:
      "Una parte de este servidor necesaria para esto no está disponible ahora. Inténtalo de nuevo en unos minutos.",
    noAccount:
      "Una parte de este servidor que debe comprobar tu registro no está disponible ahora. No se ha creado ninguna cuenta. Inténtalo de nuevo en unos minutos.",
    maybeAccount:
      "Una parte de este servidor dejó de responder durante tu registro. Puede que tu cuenta ya exista: dentro de unos minutos, prueba primero a iniciar sesión."
  },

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
  },

  steps: {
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
    cancelled: (provider) =>
      `El inicio de sesión en ${provider} se canceló, o ${provider} no te da acceso. Inténtalo de nuevo o pregunta a quien gestiona tu cuenta de ${provider}.`,
    providerFailed: (provider) =>
      `${provider} no respondió o no aceptó este servidor. Inténtalo de nuevo en unos minutos. Si sigue igual, avisa a quienes administran este servidor: el motivo está en su registro.`,
    notAskedAgain: (provider) =>
      `${provider} no te pidió iniciar sesión otra vez. Cierra la sesión en ${provider} e inténtalo de nuevo.`,
    useOtherIdentity: (provider) => `Cierra la sesión en ${provider} e inténtalo con otra cuenta.`,
    withoutPassword: (link) =>
      `Si la cuenta no tiene contraseña, elige primero «${link}» en la página de inicio de sesión.`,
    addressTaken: (address, provider) =>
      `Tu dirección ${address} no sirve para una cuenta nueva porque ya la tiene otra. Inicia sesión en ella con su contraseña y vincula ${provider} en los ajustes.`,
    askStaff: (contact) => `Si necesitas ayuda, escribe a ${contact}.`,
    mayNotJoin: "No puedes crear una cuenta aquí.",
    noProvider:
      "Este servidor no tiene inicio de sesión único. Entra con tu contraseña o elige una con el enlace de la página de inicio de sesión.",
    tryAgain: "Intentar de nuevo",
    stopped: "No ha funcionado",
    expired: "Este inicio de sesión ha caducado o empezó en otro navegador. Vuelve a empezar."
  },

  requiredSignOn: {
    refused: "Este servidor exige el inicio de sesión único. Entra a través de su proveedor.",
    linkFirst:
      "Este servidor exige el inicio de sesión único. Vincula primero tu cuenta: se te pedirá la próxima vez que entres.",
    notLinked: (provider) => `¿Tienes aquí una cuenta que aún no está vinculada a ${provider}?`,
    openFold: (fold) => `Para vincular tu cuenta, abre «${fold}» en la página de inicio de sesión.`,
    onceMore: "Entra como antes, por última vez. Después vincularás tu cuenta.",
    link: (provider) => `Vincular ${provider}`,
    linkMeaning: (provider, account) =>
      `Este servidor ahora exige ${provider}. Entra allí para vincularlo a tu cuenta ${account}. A partir de entonces, solo entrarás así.`,
    signUp: (provider) => `Para tener una cuenta aquí, entra con ${provider}.`,
    noNewPassword: (provider) => `Si tu cuenta está vinculada a ${provider}, entra allí: no recibirás ningún correo.`
  },

  joining: {
    invited: "Has recibido una invitación.",
    invitedBy: (name) => `${name} te ha invitado.`,
    willJoin: (groups) => `Te unirás a ${groups}.`,
    yourName: (name) => `Tu perfil mostrará el nombre ${name}. Puedes cambiarlo después.`,
    logInToJoin: "Inicia sesión para unirte",
    noAccountsByLink: "Este enlace no crea cuentas. Si no tienes una, pregunta a quienes administran este servidor.",
    followInviter: (name) => `Seguir a ${name}`,
    byApproval: "Un moderador revisa cada cuenta nueva antes de que pueda usarse.",
    reason: "¿Por qué quieres unirte?",
    rules: "Normas",
    terms: "Condiciones del servicio",
    privacy: "Política de privacidad",
    agreement: "He leído lo anterior y lo acepto",
    byInvitation: "Necesitas una invitación",
    badInvitation: "Esta invitación ya no es válida",
    askForInvitation: "Pide un enlace de invitación a un miembro o a quienes administran este servidor.",
    blockedNetwork: "No puedes registrarte desde esta red",
    blockedNetworkHint: "Quienes administran este servidor la han bloqueado.",
    blockedEmail: "Esta dirección no se puede usar aquí.",
    sentTo: (email) => `Hemos enviado un enlace a ${email}. Ábrelo para confirmar tu dirección.`,
    sendAgain: "Volver a enviar el enlace",
    confirm: "Confirma tu dirección de correo",
    confirmButton: "Confirmar",
    pending: "Tu cuenta está pendiente de aprobación",
    pendingHint: "Podrás iniciar sesión cuando un moderador la apruebe. Inténtalo más tarde.",
    pendingMailHint: "Te enviaremos un correo cuando un moderador haya decidido.",
    proceed: "Continuar",
    ready: "Tu cuenta está lista",
    changed: "Tu dirección de correo ha cambiado",
    taken: "Otra cuenta usa esta dirección",
    expiredHint: "Ya se ha usado o tiene más de un día. Inicia sesión para continuar."
  },

  setup: {
    title: "Configura tu servidor",
    intro: "El servidor será tuyo. Podrás cambiar sus datos más tarde en los ajustes.",
    account: "Tu cuenta",
    useAccount: "Usar una cuenta existente",
    createAccount: "Crear una cuenta nueva",
    server: "Tu servidor",
    labels: { title: "Nombre del servidor", description: "Descripción", contactEmail: "Correo de contacto" },
    hints: {
      title: "Aparece en todas las páginas y en las aplicaciones.",
      description: "Una o dos frases. Las ven los visitantes y las aplicaciones.",
      contactEmail: "Cualquiera puede ver esta dirección de correo."
    },
    fixed: (variable) => `Lo fija la variable de entorno ${variable}.`,
    finish: "Terminar la configuración",
    chooseReaders: "Elige quién puede leer este servidor.",
    chooseMode: "Elige quién puede crear una cuenta.",
    busy: "Hay otra configuración en curso. Inténtalo de nuevo en un momento.",
    elsewhere: "Esta cuenta pertenece a otro centro de datos. Ejecuta allí «rookery accounts role NAME owner».",
    expiredHint:
      "El enlace de configuración sirve una vez y durante 24 horas. Mientras no tenga propietario, el servidor muestra uno nuevo al arrancar.",
    done: "Tu servidor está listo",
    doneHint: "Inicia sesión con cualquier aplicación de Mastodon en esta dirección:"
  },

  documents: {
    privacy: "Política de privacidad",
    terms: "Condiciones del servicio",
    from: (date) => `En vigor desde el ${date}`,
    versions: "Todas las versiones",
    missing: "Este servidor no ha publicado ese documento."
  },

  sanctions,
  signUpModes,
  readers,

  accountStatus: {
    logOut: "Cerrar sesión",
    logInFirst: "Inicia sesión con tu aplicación en este navegador y vuelve a abrir esta página.",
    mailIntro: (name) => `El equipo de moderación ha tomado una decisión sobre tu cuenta @${name}.`,
    mailIntroOfGroup: (name) => `El equipo de moderación ha tomado una decisión sobre tu grupo @${name}.`,
    othersApply: "Siguen vigentes otras sanciones.",
    postStaysDeleted: "La publicación no se puede restaurar, pero puedes volver a publicarla.",
    appealWaits: (name) =>
      `@${name} ha apelado una decisión. Mientras esta apelación espere, no recibirás correos sobre otras durante un día.`,
    mailLink: "Detalles y apelaciones:"
  },

  push: {
    favourite: (name) => `A ${name} le gustó tu publicación`,
    important: (name) => `Publicación importante de ${name}`,
    reaction: (name, emoji) => `${name} reaccionó con ${emoji} a tu publicación`,
    reblog: (name) => `${name} republicó tu publicación`,
    follow: (name) => `${name} empezó a seguirte`,
    follow_request: (name) => `${name} solicitó seguirte`,
    mention: (name) => `${name} te mencionó`,
    reply: (name) => `${name} te respondió`,
    update: (name) => `${name} editó una publicación que republicaste`,
    status: (name) => `${name} publicó algo`,
    poll: "Una encuesta ha terminado",
    "admin.report": "Nueva denuncia",
    "admin.appeal": "Nueva apelación",
    "admin.sign_up": (name) => `${name} se registró`,
    moderation_warning: "Un aviso de moderación",
    quote: (name) => `${name} citó tu publicación`,
    quoted_update: (name) => `${name} editó una publicación que citaste`,
    "group.invitation": (name, group) => `${name} te invitó a ${group}`,
    "group.request": (name, group) => `${name} pidió unirse a ${group}`,
    "group.approval": (name) => `Se aprobó tu solicitud para unirte a ${name}`,
    "group.owner": (name) => `Ahora eres propietario de ${name}`,
    "group.moderator": (name) => `Ahora moderas ${name}`,
    "group.removal": (name) => `Te quitaron de ${name}`,
    "group.post_removal": (name) => `Un moderador eliminó tu publicación en ${name}`,
    "report.decision": "Un moderador resolvió tu denuncia",
    "review.pending": "Tu publicación espera la aprobación de un moderador",
    "review.approval": "Un moderador aprobó tu publicación",
    "review.rejection": "Un moderador rechazó tu publicación",
    "scheduled_status.failure": "No se pudo publicar tu publicación",
    "app.message": (name) => `Aviso de ${name}`
  },

  activityMail: {
    unreadHeading: "Novedades para ti",
    message: (name) => `${name} te envió un mensaje`,
    andMore: (first, count) => `${first}, y ${count} más`,
    more: (count) => `Y ${count} más.`,
    digestSubject: (server) => `Lo que te perdiste en ${server}`,
    digestHeading: "Mientras no estabas",
    unread: (count) => `Notificaciones sin leer: ${count}`,
    filtered: (filter) => `Filtrado: ${filter}`,
    warning: (text) => `Advertencia de contenido: ${text}`,
    attachments: (count) => `Adjuntos: ${count}`,
    poll: "Encuesta",
    open: "Abrir",
    quote: "Cita una publicación",
    inGroup: (group) => `En ${group}`,
    seeAll: "Ver todo",
    why: (server, username) => `Este correo es para tu cuenta ${username} en ${server}.`,
    settings: "Ajustes de correo",
    unsubscribe: "Cancelar la suscripción",
    unsubscribed: "Suscripción cancelada",
    confirm: {
      notifications: (username) =>
        `¿Dejar de enviar correos sobre menciones, mensajes, solicitudes de seguimiento y grupos a ${username}?`,
      digest: (username) => `¿Dejar de enviar el resumen a ${username}?`
    },
    ended: {
      notifications: (username) =>
        `${username} ya no recibirá correos sobre menciones, mensajes, solicitudes de seguimiento y grupos.`,
      digest: (username) => `${username} ya no recibirá resúmenes.`
    },
    badLink: "Este enlace no funciona",
    badLinkHint: "Puede que esté incompleto. También puedes desactivar los correos en tus ajustes."
  },

  demo: {
    sample: "Esto es una demo. Todas las personas y publicaciones son datos de ejemplo.",
    member: "Probar como miembro",
    owner: "Probar como propietario"
  },

  otherWays: {
    title: "Otras formas de entrar en tu cuenta",
    hint: "Funcionan sin la contraseña, así que se eliminan. Desmarca las que reconozcas y quieras conservar.",
    end: (way) => `Eliminar: ${way}`,
    sso: (name, date) => `Acceso con ${name}, vinculado el ${date}`,
    passkey: (name, date) => `Llave de acceso «${name}», añadida el ${date}`,
    totp: (date) => `Aplicación de autenticación, añadida el ${date}`,
    recovery: (count) => `Códigos de recuperación: ${count}`,
    lastFactor: "Si no queda otro segundo factor, la llave eliminada sigue como segundo paso tras tu contraseña.",
    secondStep: "Tras la contraseña se te pedirá uno de estos:",
    notMine: (contact) => `Puedes quitarlos en los ajustes. Si no son tuyos, escribe a ${contact}.`,
    remain: "Estas siguen funcionando sin la contraseña. Puedes quitarlas en los ajustes."
  },

  leaving: {
    data: "Tus datos",
    download: "Descargar mis datos",
    tooManyLinks: "Has pedido tus datos demasiadas veces. Inténtalo mañana.",
    remove: "Eliminar la cuenta",
    meaning:
      "Tus publicaciones, imágenes, seguimientos, me gusta y mensajes se eliminan para siempre, y las apelaciones terminan. Ni tu nombre ni tu dirección de correo servirán para registrarse aquí de nuevo.",
    confirmWith: (provider) => `Confirmar con ${provider}`,
    needsPassword: "Tu cuenta no tiene contraseña. Elige una primero:",
    unconfirmed: "Confirma primero que eres tú.",
    wrongPassword: "Contraseña incorrecta.",
    confirm: "Eliminar para siempre",
    done: "Tu cuenta se ha eliminado."
  },

  accessChanges: {
    "totp-added": "Se añadió una aplicación de autenticación.",
    "totp-removed": "Se quitó la aplicación de autenticación.",
    "passkey-added": "Se añadió una llave de acceso.",
    "passkey-removed": "Se quitó una llave de acceso.",
    "passkey-limited": "Una llave de acceso ya solo funciona junto con la contraseña.",
    "sso-added": "Se vinculó una identidad de inicio de sesión único.",
    "sso-removed": "Se desvinculó la identidad de inicio de sesión único.",
    "recovery-codes-replaced": "Se crearon códigos de recuperación nuevos. Los anteriores ya no sirven.",
    "recovery-code-used": "Se usó un código de recuperación para iniciar sesión.",
    renamed:
      "Quienes administran el servidor cambiaron tu nombre de usuario por el que aparece arriba. Inicia sesión con él o con tu correo electrónico.",
    "factors-reset":
      "Quienes administran el servidor quitaron tu aplicación de autenticación, tus llaves de acceso y tus códigos de recuperación. Se cerraron todas las sesiones."
  },

  invitationMail: {
    subject: ({ server }) => `Tu invitación a ${server}`,
    body: ({ groups, inviter, link, server, username }, until) => `${username === "" ? "Hola" : `Hola, ${username}`}:

${inviter ? `${inviter} te invita a ${server}.` : `Te han invitado a unirte a ${server}.`}${
  groups ? ` Te unirás a ${groups}.` : ""
}

Crea tu cuenta con este enlace:

${link}

Es solo para ti y funciona una vez, hasta el ${until}. Si no quieres unirte, ignora este correo.`
  },
  accessMail: {
    subject: ({ server }) => `Tu acceso a ${server} ha cambiado`,
    body: ({ link, server, username }, change) => `Hola, ${username}:

Han cambiado las formas de entrar en tu cuenta de ${server}:

${change}

Si no lo esperabas, elige ahora una contraseña nueva. Allí también puedes eliminar otras formas de entrar:

${link}`
  },

  testMail: {
    subject: (server) => `Correo de prueba de ${server}`,
    body: (server) => `Este es un correo de prueba de ${server}. Su servidor de correo funciona.`
  },

  problems,
  mails: {
    "provider-ended": {
      subject: ({ server }) => `El inicio de sesión único de ${server} ha cambiado`,
      body: ({ link, server, username }) => `Hola, ${username}:

${server} ya no ofrece el inicio de sesión único vinculado a tu cuenta. Si no tienes contraseña ni llave de acceso, elige una contraseña aquí:

${link}`
    },
    recovery: {
      subject: ({ server }) => `Elige una nueva contraseña para ${server}`,
      body: ({ link, server, username }) => `Hola, ${username}:

Alguien ha pedido una nueva contraseña para tu cuenta en ${server}. Si has sido tú, abre este enlace:

${link}

Funciona una sola vez, durante la próxima hora. Si no has sido tú, no tienes que hacer nada: tu contraseña sigue siendo la misma.`
    },
    "staff-recovery": {
      subject: ({ server }) => `Elige una contraseña nueva para ${server}`,
      body: ({ link, server, username }) => `Hola, ${username}:

Un administrador de ${server} ha pedido que te enviemos este enlace para que elijas una contraseña nueva:

${link}

Funciona una vez, durante la próxima hora. No se lo des a nadie, ni siquiera a un administrador: abre tu cuenta. Si no lo necesitas, tu contraseña no cambia.`
    },
    "webhook-off": {
      subject: ({ server }) => `Se desactivó un webhook de ${server}`,
      body: ({ link, server, username }) => `Hola, ${username}:

El receptor de un webhook de ${server} respondió «410 Gone», así que el webhook se desactivó. No recibirá eventos hasta que lo actives de nuevo:

${link}`
    },
    "password-changed": {
      subject: ({ server }) => `Tu contraseña de ${server} ha cambiado`,
      body: ({ link, server, username }) => `Hola, ${username}:

Tu cuenta en ${server} tiene una nueva contraseña. Se ha cerrado la sesión en las demás aplicaciones y navegadores.

Si no has sido tú, elige ahora otra contraseña:

${link}`
    },
    "confirm-address": {
      subject: ({ server }) => `Confirma tu dirección para ${server}`,
      body: ({ link, server, username }) => `Hola, ${username}:

Se ha indicado esta dirección para tu cuenta en ${server}. Si no has sido tú, ignora este correo. Para confirmarla, abre este enlace en el plazo de un día:

${link}`
    },
    "address-changes": {
      subject: ({ server }) => `Se está cambiando tu dirección en ${server}`,
      body: ({ link, server, username }) => `Hola, ${username}:

Alguien ha indicado una nueva dirección de correo para tu cuenta en ${server}. Si no has sido tú, cambia ahora tu contraseña y escribe a:

${link}`
    },
    approved: {
      subject: ({ server }) => `Te damos la bienvenida a ${server}`,
      body: ({ link, server, username }) => `Hola, ${username}:

Tu cuenta en ${server} ha sido aprobada. Ya puedes iniciar sesión:

${link}`
    },
    rejected: {
      subject: ({ server }) => `Tu solicitud en ${server}`,
      body: ({ link, server, username }) => `Hola, ${username}:

Los moderadores de ${server} no han aceptado tu solicitud y tu cuenta se eliminará. Si tienes preguntas, escribe a:

${link}`
    },
    "sign-up-surge": {
      subject: ({ server }) => `Una oleada de registros en ${server}`,
      body: ({ link, server, username }) => `Hola, ${username}:

En ${server} se ha registrado mucha más gente de lo habitual. Puede ser spam, así que los siguientes registros de este tipo necesitan aprobación durante unas horas. Revisa las cuentas nuevas:

${link}`
    },
    "applications-wait": {
      subject: ({ server }) => `Alguien quiere unirse a ${server}`,
      body: ({ link, server, username }) => `Hola, ${username}:

Una cuenta nueva en ${server} espera aprobación. No recibirás más correos hasta que la cola se haya vaciado.

${link}`
    }
  }
}
