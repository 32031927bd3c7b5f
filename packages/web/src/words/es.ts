/**
 * The texts of the app in Spanish. People are addressed with "tú". Terms: post = publicación, repost = republicar, like
 * = Me gusta, timeline = cronología, mute = silenciar, block = bloquear, report = denunciar, suspend = suspender. From
 * a million on, Spanish says "1.000.000 de publicaciones": the form `many`.
 */
import type { Words } from "./en.ts"
import { admin } from "./es/admin.ts"
import { community } from "./es/community.ts"
import { audience } from "./es/community/audience.ts"
import { drafts } from "./es/community/drafts.ts"
import { emojiPicker } from "./es/community/emojiPicker.ts"
import { firstSteps } from "./es/community/firstSteps.ts"
import { formatting } from "./es/community/formatting.ts"
import { groups } from "./es/community/groups.ts"
import { personDialogs } from "./es/community/personDialogs.ts"
import { reasons } from "./es/community/reasons.ts"
import { refusals } from "./es/community/refusals.ts"
import { replies } from "./es/community/replies.ts"
import { searchTips } from "./es/community/searchTips.ts"
import { server } from "./es/community/server.ts"
import { conversations } from "./es/conversations.ts"
import { forYou } from "./es/forYou.ts"
import { insights } from "./es/insights.ts"
import { lists } from "./es/lists.ts"
import { log } from "./es/log.ts"
import { mail } from "./es/mail.ts"
import { moderation } from "./es/moderation.ts"
import { notified } from "./es/notified.ts"
import { operations } from "./es/operations.ts"
import { preferences } from "./es/preferences.ts"
import { push } from "./es/push.ts"
import { quotes } from "./es/quotes.ts"
import { relations } from "./es/relations.ts"
import { reports } from "./es/reports.ts"
import { sanctions } from "./es/sanctions.ts"
import { secondFactor } from "./es/secondFactor.ts"
import { setup } from "./es/setup.ts"
import { signUp } from "./es/signUp.ts"
import { threads } from "./es/threads.ts"
import { transfer } from "./es/transfer.ts"
import { video } from "./es/video.ts"
import { viewer } from "./es/viewer.ts"
import { counted } from "./Grammar.ts"

const posts = counted("es", { one: "# publicación", many: "# de publicaciones", other: "# publicaciones" })
const people = counted("es", { one: "# persona", many: "# de personas", other: "# personas" })

export const es: Required<Words> = {
  // Navigation
  home: "Inicio",
  homeTabs: { latest: "Últimas publicaciones", forYou: "Para ti" },
  explore: "Explorar",
  search: "Buscar",
  notifications: "Notificaciones",
  unread: counted("es", { other: "# sin leer" }),
  messagesTitle: "Mensajes",
  listsTitle: "Listas",
  bookmarks: "Marcadores",
  favourites: "Me gusta",
  profile: "Perfil",
  settings: "Ajustes",
  about: "Acerca de",
  logIn: "Iniciar sesión",
  signUp: "Crear cuenta",
  demo: {
    sample: "Una demo con datos de ejemplo.",
    choose: "Elegir una cuenta",
    member: "Probar como miembro",
    owner: "Ver el clúster como propietario"
  },
  skipToContent: "Ir al contenido",
  back: "Atrás",
  mainMenu: "Menú principal",
  close: "Cerrar",
  cancel: "Cancelar",
  save: "Guardar",
  saved: "Guardado",

  // States
  loading: "Cargando",
  tooManyRequests: (when: string) => `Demasiadas solicitudes. Inténtalo de nuevo ${when}.`,
  notLoaded: "No se pudo cargar.",
  mayBeUpdated: "Puede que la aplicación se haya actualizado.",
  reload: "Recargar",
  tryAgain: "Reintentar",
  offline: "Sin conexión. Ves lo que ya se había cargado.",
  busy: {
    old: "Servidor ocupado. Ves lo que ya se cargó.",
    waiting: "El servidor está ocupado. Esto se cargará solo en un momento."
  },
  partial: "Una parte del servicio no está disponible ahora. Puede faltar algo.",
  allCaughtUp: "Estás al día",
  readUntil: (when: string) => `Habías leído hasta el ${when}`,
  whileAway: "Mientras no estabas",
  awayPosts: (count: number, from: number) => `${posts(count)} de ${people(from)}`,
  manyPosts: (count: number) => `Más de ${posts(count)}`,
  showNew: "Ver las nuevas publicaciones",
  friendsReplied: counted("es", {
    one: "Respondió # persona a la que sigues",
    other: "Respondieron # personas a las que sigues"
  }),
  newerPosts: "Más recientes",
  next: "Siguiente",
  previous: "Anterior",
  endOfList: "Eso es todo",
  newPosts: counted("es", { one: "# publicación nueva", other: "# publicaciones nuevas" }),
  notDone: "No se pudo hacer. Inténtalo de nuevo.",
  pageMissing: "No hay nada en esta dirección",
  pageHiddenHint: "Puede que no sea pública, que se haya eliminado o que el enlace no esté completo.",
  pageMissingHint: "Quizá se eliminó la publicación, o el enlace no está completo.",
  toStart: "Ir a la página de inicio",

  // Keyboard
  keys: "Atajos de teclado",
  nextPost: "Publicación siguiente",
  previousPost: "Publicación anterior",
  openPost: "Abrir publicación",

  // Posts
  reply: "Responder",
  repost: "Republicar",
  undoRepost: "Dejar de republicar",
  like: "Me gusta",
  unlike: "Ya no me gusta",
  bookmark: "Añadir a marcadores",
  removeBookmark: "Quitar de marcadores",
  more: "Más",
  reposted: (name: string) => `${name} lo republicó`,
  replyTo: (name: string) => `Respuesta a ${name}`,
  replyToPost: "Respuesta a una publicación anterior",
  edited: "editado",
  showMore: "Mostrar más",
  showLess: "Mostrar menos",
  showAnyway: "Mostrar",
  hide: "Ocultar",
  sensitive: "Imagen sensible",
  filteredBy: (title: string) => `Filtrado: ${title}`,
  picture: "Imagen",
  activity: "Actividad",
  visibility: {
    public: "Todo el mundo",
    unlisted: "Todo el mundo, pero no en cronologías públicas",
    private: "Seguidores",
    direct: "Solo personas mencionadas",
    comment: "Quienes ven la publicación original",
    only_me: "Solo yo"
  },
  replies: "Respuestas",
  likedBy: counted("es", { many: "# de Me gusta", other: "# Me gusta" }),
  repostedBy: counted("es", { one: "Republicado # vez", many: "Republicado # de veces", other: "Republicado # veces" }),
  quote: {
    count: counted("es", { one: "# cita", many: "# de citas", other: "# citas" }),
    link: "Publicación citada",
    missing: "La publicación citada no está disponible.",
    revoked: "Su autor retiró la publicación de esta cita.",
    muted: "Cita de una persona que silenciaste"
  },
  noReplies: "Aún no hay respuestas",
  earlierMissing: "Una publicación anterior se eliminó o no puedes verla.",
  beginsEarlier: "Esta conversación empieza antes. Abre la primera publicación para leer lo anterior.",
  repliesMissing: "Esta página muestra solo una parte de las respuestas. Abre una para leer lo que le contestaron.",
  repliesWithheld: "Las demás respuestas no son visibles para ti.",
  replyOrder: { title: "Ordenar respuestas", top: "Destacadas", oldest: "Más antiguas" },
  replyRules: {
    blocked: "No puedes responder en este hilo porque hay un bloqueo entre tú y quien lo inició.",
    locked: "Los moderadores del grupo han cerrado este hilo.",
    followers: "En este hilo solo pueden responder los seguidores de quien lo inició y las personas que mencionó.",
    mentioned: "En este hilo solo pueden responder las personas mencionadas en la primera publicación.",
    nobody: "Quien inició este hilo ha desactivado las respuestas.",
    onlyModerators: "En este grupo solo los moderadores pueden iniciar hilos.",
    isLocked: "Cerrado por los moderadores",
    isHidden: "Ocultada por quien inició el hilo",
    showHidden: "Mostrar respuestas ocultas"
  },
  moreReplies: counted("es", { one: "Mostrar # respuesta más", other: "Mostrar # respuestas más" }),
  moreRepliesAtLeast: counted("es", { one: "Mostrar más respuestas", other: "Mostrar al menos # respuestas más" }),
  replyCount: counted("es", { one: "# respuesta", other: "# respuestas" }),

  // Polls
  voters: counted("es", { one: "Votó # persona", many: "Votaron # de personas", other: "Votaron # personas" }),
  votes: counted("es", { one: "# voto", many: "# de votos", other: "# votos" }),
  vote: "Votar",
  pollEnded: "Resultado final",
  pollEnds: (when: string) => `Termina ${when}`,

  // Profiles
  follow: "Seguir",
  following: "Siguiendo",
  unfollow: "Dejar de seguir",
  requested: "Solicitado",
  followsYou: "Te sigue",
  followers: counted("es", { one: "# seguidor", many: "# de seguidores", other: "# seguidores" }),
  followingCount: counted("es", { one: "# seguido", many: "# de seguidos", other: "# seguidos" }),
  joined: (date: string) => `Se unió el ${date}`,
  posts: "Publicaciones",
  postsAndReplies: "Con respuestas",
  media: "Imágenes",
  pinned: "Fijado",
  noPosts: (name: string) => `${name} aún no ha publicado nada`,
  noPostsToShow: "No hay publicaciones que mostrar",
  lockedHint: "Aprueba a sus seguidores",

  // Timelines
  homeEmpty: "Tu cronología está vacía",
  homeEmptyHint: "Sigue a algunas personas y verás aquí lo que publican.",
  findPeople: "Buscar personas",
  writePost: "Escribir una publicación",
  openPostPage: "Volver a la publicación",
  tagEmpty: "Aún nadie ha usado este hashtag",
  publicEmpty: "Aún nadie ha publicado nada",
  bookmarksEmpty: "Aún no hay marcadores",
  bookmarksEmptyHint: "Añade una publicación a marcadores para volver a encontrarla. Nadie más ve tus marcadores.",
  favouritesEmpty: "Aún no hay ningún Me gusta",
  popular: "Popular ahora",
  community: "Popular en tu comunidad",
  newest: "Lo más nuevo",
  trending: "Tendencias",
  sharedLinks: "Enlaces compartidos",
  talking: counted("es", { one: "# persona hablando", many: "# de personas hablando", other: "# personas hablando" }),

  // Start and about
  welcome: (title: string) => `Te damos la bienvenida a ${title}`,
  serverPosts: posts,
  serverPeople: people,
  useAnyApp: "Cualquier app de Mastodon también funciona con este servidor.",
  compatible: (version) => `Compatible con la API de Mastodon ${version}`,
  translated: "La traducción al español es automática.",
  rules: "Normas",
  contact: "Contacto",

  // Search
  searchFor: "Buscar personas, publicaciones y hashtags",
  logInToSearch: "Inicia sesión para buscar también publicaciones",
  searchThese: "Buscar en estas publicaciones",
  nothingFound: (text: string) => `No hay resultados para «${text}»`,
  people: "Personas",
  hashtags: "Hashtags",

  group: {
    title: "Grupos",
    open: "Ver grupo",
    membersOnly: "Solo miembros del grupo",
    why: (name) => `Está en el grupo ${name}.`
  },

  viewer,

  write: {
    open: "Escribir",
    title: "Escribir",
    replyTitle: (name: string) => `Respuesta a ${name}`,
    editTitle: "Editar",
    close: "Cerrar",
    closeHint: "Tu borrador está guardado",
    placeholder: "¿Qué tienes en mente?",
    replyPlaceholder: "Escribe tu respuesta",
    text: "Texto de la publicación",
    post: "Publicar",
    schedule: "Programar",
    save: "Guardar",
    sending: "Enviando",
    left: counted("es", { one: "Queda # carácter", other: "Quedan # caracteres" }),
    tooLong: counted("es", { one: "Sobra # carácter", other: "Sobran # caracteres" }),
    suggestions: counted("es", { one: "# sugerencia", other: "# sugerencias" }),
    draftRestored: "Tu borrador está de vuelta.",
    discard: "Empezar de nuevo",
    discarded: "Se eliminó tu borrador",
    undo: "Deshacer",
    posted: "Publicado",
    taken: "Deshecho. Tu texto sigue aquí.",
    saved: "Guardado",
    scheduledFor: (when: string) => `Se publicará el ${when}`,
    show: "Ver",
    logInFirst: "Inicia sesión para escribir",

    // What went wrong
    diskFull: "El disco del servidor está lleno. Tu texto está guardado. Inténtalo más tarde.",
    notSent: "El servidor no respondió. Tu texto está guardado. Inténtalo de nuevo.",
    offline: "No tienes conexión. Tu texto está guardado. Publícalo cuando vuelvas a tenerla.",
    tooMany: "Has publicado mucho en poco tiempo. Tu texto está guardado. Inténtalo de nuevo en unos minutos.",
    busyUntil: (when: string) => `El servidor está ocupado. Tu texto está guardado. Inténtalo de nuevo ${when}.`,
    tooManyUntil: (when: string) =>
      `Has publicado mucho en poco tiempo. Tu texto está guardado. Inténtalo de nuevo ${when}.`,
    loggedOut: "Tu sesión ha caducado. Tu texto está guardado. Inicia sesión y vuelve.",
    refused: (reason: string) => `El servidor no lo aceptó: ${reason}`,
    noRoom: "Este navegador no tiene espacio para tu borrador. No cierres esta página.",
    targetGone:
      "La publicación de este borrador ya no existe. Puedes enviarlo como publicación nueva. Comprueba quién puede verla.",
    audienceWaits:
      "Esta visibilidad funcionará cuando termine la actualización del servidor. Para publicar ahora, elige otra.",
    parentMissing: "La publicación a la que quieres responder ya no existe.",

    // Pictures
    addPictures: "Añadir imágenes",
    dropPictures: "Suelta las imágenes aquí",
    describe: "Describir",
    described: "Descrita",
    pictureNumber: (number: number) => `(imagen ${number})`,
    pictureSettings: (number: number) => `Descripción de la imagen ${number}`,
    description: "¿Qué hay en la imagen?",
    descriptionHint: "Para quienes no pueden verla, y para la búsqueda.",
    focus: "Toca lo que debe seguir a la vista cuando se recorte la imagen. Las flechas del teclado mueven el punto.",
    done: "Listo",
    removePicture: (number: number) => `Quitar la imagen ${number}`,
    moveEarlier: (number: number) => `Mover la imagen ${number} hacia delante`,
    moveLater: (number: number) => `Mover la imagen ${number} hacia atrás`,
    sensitivePictures: "Cubrir las imágenes hasta que alguien quiera verlas",
    uploading: (name: string) => `Subiendo ${name}`,
    uploadFailed: (name: string) => `No se pudo subir ${name}.`,
    tooLarge: (name: string, limit: string) => `${name} ocupa más de ${limit}.`,
    picturesMax: (count: number) => `Una publicación puede tener hasta ${count} imágenes.`,
    pictureGone: "Algunas imágenes de este borrador ya no están en el servidor. Añádelas otra vez.",

    // Polls
    addPoll: "Añadir una encuesta",
    removePoll: "Quitar la encuesta",
    option: (number: number) => `Opción ${number}`,
    pollQuestion: "Escribe tu pregunta como texto de la publicación.",
    addOption: "Añadir opción",
    removeOption: (number: number) => `Quitar la opción ${number}`,
    runs: "Duración",
    severalChoices: "Varias respuestas",
    hiddenTotals: "Ocultar los resultados hasta el final",
    votesRestart: "Si cambias la encuesta, se eliminan todos los votos.",

    // Options
    addWarning: "Añadir una advertencia de contenido",
    removeWarning: "Quitar la advertencia de contenido",
    warning: "Advertencia de contenido",
    visibility: "Quién puede verlo",
    language: "Idioma",
    addTime: "Publicar más tarde",
    removeTime: "Publicar ahora",
    time: "Hora",
    tooSoon: "Elige una hora para la que falten al menos 5 minutos.",

    // Drafts and scheduled posts
    drafts: "Borradores",
    continue: "Continuar",
    scheduled: "Publicaciones programadas",
    cancel: "Cancelar",

    // The menu of a post
    edit: "Editar",
    delete: "Eliminar",
    deleteQuestion: "¿Eliminar esta publicación? Desaparecerá para todo el mundo.",
    rewrite: "Eliminar y volver a escribir",
    rewriteQuestion:
      "¿Eliminar esta publicación y volver a escribirla? Se perderán sus Me gusta y sus respuestas, y dejará de estar republicada.",
    keep: "Conservar",
    deleted: "Eliminado",
    pin: "Fijar en el perfil",
    unpin: "Dejar de fijar en el perfil",
    pinned: "Fijado en tu perfil",
    unpinned: "Ya no está fijado",
    mute: "Silenciar esta conversación",
    unmute: "Dejar de silenciar esta conversación",
    muted: "Ya no recibirás notificaciones de esta conversación",
    unmuted: "Vuelves a recibir notificaciones de esta conversación",
    share: "Compartir",
    copyLink: "Copiar enlace",
    copied: "Enlace copiado",
    why: "¿Por qué veo esto?",

    // Earlier versions
    edits: "Versiones",
    fileRemoved: "Esta versión tenía un archivo que se quitó después.",
    editsHint: "Las palabras añadidas están subrayadas; las quitadas, tachadas.",
    empty: "Sin texto"
  },

  // Account
  signingIn: "Iniciando sesión",
  notSignedIn: "No has iniciado sesión",
  notSignedInHint: "Quizá la sesión haya caducado.",
  logInFirst: "Inicia sesión para ver esta página",
  loggedOut: (name: string) => `Se cerró la sesión de @${name}. Vuelve a iniciarla.`,
  logOut: "Cerrar sesión",

  // Larger areas have their own files.
  refusals,
  relations,
  setup,
  threads,
  areas: {
    admin,
    community,
    conversations,
    emojiPicker,
    firstSteps,
    formatting,
    forYou,
    groups,
    insights,
    lists,
    log,
    mail,
    moderation,
    notified,
    operations,
    personDialogs,
    preferences,
    push,
    quotes,
    audience,
    drafts,
    reasons,
    replies,
    reports,
    sanctions,
    searchTips,
    secondFactor,
    server,
    signUp,
    transfer,
    video
  }
}
