/** Texts about emails for notifications, and digests. */
export const mail = {
  title: "Correo",
  hint: "Notificaciones sin leer y un resumen cuando no estás",
  unread: "Notificaciones sin leer",
  unreadHint: "Lo que sigue sin leer tras 10 minutos se reúne en un correo, como máximo uno por hora.",
  topics: {
    mentions: "Menciones y citas",
    messages: "Mensajes",
    followRequests: "Solicitudes de seguimiento",
    groups: "Grupos y tus denuncias"
  },
  away: "Cuando no estás",
  awayHint: "Las publicaciones más populares de tu inicio. Solo llega si no has pasado por aquí.",
  digest: "Resumen",
  digests: {
    off: "Desactivado",
    daily: "Diario",
    weekly: "Semanal"
  },
  language: "Idioma de estos correos",
  obstacles: {
    no_mail_server: "Este servidor no envía correos",
    no_address: "Tu cuenta no tiene una dirección de correo válida, así que no recibes correos.",
    refused: "El servidor de correo rechazó tu dirección, así que no recibes correos."
  },
  changeAddress: "Cambiar la dirección de correo",
  owner: {
    hint: "El servidor de correo y qué correos reciben los miembros",
    server: "Servidor de correo",
    serverHint:
      "Con el correo, los miembros pueden restablecer su contraseña y saber qué se han perdido. Tu proveedor de correo indica estos datos en «SMTP».",
    fields: {
      host: "Host",
      port: "Puerto",
      portHint: "Normalmente 587 o 465.",
      username: "Nombre de usuario",
      password: "Contraseña",
      passwordKept: "Hay una contraseña guardada. Deja el campo vacío para conservarla.",
      passwordCleared: "La contraseña guardada no se envía a otro host. Escríbela de nuevo.",
      sender: "Dirección del remitente",
      senderHint: "Los correos salen de esta dirección, con el nombre de tu servidor."
    },
    willConfirm:
      "Cuando guardes, las cuentas nuevas tendrán que confirmar su dirección de correo. No afecta a los miembros actuales.",
    confirms:
      "Ahora las cuentas nuevas tienen que confirmar su dirección de correo. No afecta a los miembros actuales.",
    noConfirmation: "Las cuentas nuevas no tienen que confirmar su dirección de correo.",
    changeConfirmation: "Cambiar en Registro",
    remove: "Quitar",
    removeMeaning:
      "El servidor dejará de enviar correos y los miembros ya no podrán restablecer su contraseña por sí mismos. La contraseña guardada se elimina.",
    test: {
      title: "Prueba",
      hint: "Envía un correo a tu propia dirección con los ajustes guardados.",
      send: "Enviar un correo de prueba",
      sending: "Esperando al servidor de correo…",
      accepted: (to: string): string => `El servidor de correo aceptó el correo para ${to}. Respondió:`,
      refused: (to: string): string => `El servidor de correo rechazó el correo para ${to}. Respondió:`,
      failed: (to: string): string =>
        `El correo para ${to} no llegó al servidor de correo. Comprueba el host y el puerto.`,
      unanswered: (to: string): string =>
        `El servidor de correo recibió el correo para ${to}, pero no ha respondido. Aún puede llegar.`
    },
    hasServer: "El correo sale por el servidor indicado en SMTP_URL.",
    defaults: "Valores por defecto para los miembros",
    defaultsHint: "Se aplican hasta que cada miembro elige. Lo que un miembro desactivó sigue desactivado.",
    postTexts: "Incluir el texto de las publicaciones",
    postTextsHint: "Si se desactiva, los correos solo dicen quién escribió, con un enlace."
  }
}
