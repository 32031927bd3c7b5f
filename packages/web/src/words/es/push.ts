/** Texts about push notifications. */
export const push = {
  title: "Notificaciones push",
  here: "Avisarme en este dispositivo",
  hint: "También con la aplicación cerrada.",
  blocked: "Las notificaciones de este sitio están bloqueadas. Permítelas en los ajustes del navegador.",
  unsupported:
    "Este navegador no puede recibir notificaciones push de este sitio. En un iPhone o iPad, añádelo antes a la pantalla de inicio.",
  failed: "No se pudieron activar las notificaciones push",
  offer: {
    title: "Añade esta app a tu pantalla de inicio",
    onIos:
      "Toca «Compartir» en el navegador y luego «Añadir a pantalla de inicio». Allí también podrás activar las notificaciones.",
    elsewhere: "En el menú del navegador, elige «Añadir a pantalla de inicio» o «Instalar aplicación».",
    isOn: "Notificaciones push activadas"
  },
  from: "De",
  senders: {
    all: "Todo el mundo",
    followed: "Personas que sigues",
    follower: "Tus seguidores"
  },
  topics: {
    mentions: "Menciones y citas",
    likes: "Me gusta",
    reposts: "Republicaciones",
    follows: "Nuevos seguidores y solicitudes",
    posts: "Publicaciones importantes, y nuevas de las que pediste aviso",
    polls: "Encuestas terminadas",
    edits: "Ediciones de publicaciones que republicaste o citaste",
    groups: "Grupos y tus denuncias",
    staff: "Denuncias y registros"
  }
}
