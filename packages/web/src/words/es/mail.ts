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
    hint: "Qué correos reciben los miembros por defecto",
    server: "Servidor de correo",
    hasServer: "El correo sale por el servidor indicado en SMTP_URL.",
    defaults: "Valores por defecto para los miembros",
    defaultsHint: "Se aplican hasta que cada miembro elige. Lo que un miembro desactivó sigue desactivado.",
    postTexts: "Incluir el texto de las publicaciones",
    postTextsHint: "Si se desactiva, los correos solo dicen quién escribió, con un enlace."
  }
}
