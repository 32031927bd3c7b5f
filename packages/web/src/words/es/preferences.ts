/** Texts of the settings. */
export const preferences = {
  profile: {
    title: "Perfil",
    hint: "Nombre, imágenes, lo que cuentas de ti",
    name: "Nombre",
    note: "Sobre ti",
    picture: "Imagen",
    header: "Imagen grande de arriba",
    choosePicture: "Elegir imagen",
    cropArea: "Recorte de la imagen",
    cropHint: "Arrastra la imagen o muévela con las teclas de flecha.",
    zoom: "Zoom",
    removePicture: "Quitar imagen",
    fields: "Más sobre ti",
    fieldsHint: "Por ejemplo, tu sitio web o cómo dirigirse a ti.",
    websites: "Sitios web en los que escribes",
    websitesHint:
      "Uno por línea. Si una de sus páginas te nombra en la etiqueta fediverse:creator, su vista previa enlaza a tu perfil.",
    fieldName: "Etiqueta",
    fieldValue: "Contenido",
    tags: "Hashtags destacados",
    tagsHint: "Aparecen en tu perfil, con tus publicaciones sobre ellos.",
    addTag: "Añadir un hashtag",
    add: "Añadir",
    removeTag: (name: string) => `Quitar #${name}`,
    see: "Ver mi perfil"
  },
  privacy: {
    title: "Privacidad",
    hint: "Quién te encuentra y quién te lee",
    found: "Tu cuenta",
    locked: "Aprobar seguidores",
    lockedHint: "Primero te lo piden. Las publicaciones para seguidores solo las leen ellos.",
    discoverable: "Sugerir mi cuenta",
    discoverableHint:
      "Apareces en sugerencias de a quién seguir, y tus publicaciones en las tendencias y en «Para ti» de quienes no te siguen.",
    indexable: "Mostrar mis publicaciones en la búsqueda",
    indexableHint: "Todo el mundo en este servidor puede buscar en tus publicaciones públicas.",
    hideFollows: "Ocultar a quién sigo",
    hideFollowsHint: "Los demás no ven a tus seguidores ni a quién sigues.",
    presence: "Mostrar cuándo estoy en línea",
    presenceHint: "Tus seguidores lo ven en las aplicaciones que lo admiten.",
    posting: "Nuevas publicaciones",
    visibility: "¿Quién las ve, si no eliges otra cosa?",
    sensitive: "Cubrir mis imágenes",
    sensitiveHint: "Se ven al tocarlas."
  },
  notifications: {
    title: "Notificaciones",
    hint: "Las personas que quizá no conozcas pueden esperar a que las aceptes, o puedes ignorarlas.",
    short: "Quién puede llamar tu atención",
    from: {
      forNotFollowing: "Personas que no sigues",
      forNotFollowers: "Personas que no te siguen",
      forNewAccounts: "Cuentas de menos de un mes",
      forPrivateMentions: "Mensajes que no has pedido"
    },
    actions: { accept: "Mostrar", filter: "Dejar en espera", drop: "Ignorar" }
  },
  appearance: {
    title: "Apariencia",
    hint: "Tema, idioma, tamaño",
    theme: "Tema",
    themes: { system: "Como el sistema", light: "Claro", dark: "Oscuro" },
    size: "Tamaño del texto",
    sizes: { small: "Pequeño", normal: "Normal", large: "Grande", larger: "Muy grande" },
    language: "Idioma",
    motion: "Menos movimiento",
    motionHint: "Las imágenes animadas se quedan quietas hasta que las abres."
  },
  mutes: {
    title: "Personas silenciadas",
    hint: "No ves lo que publican",
    empty: "No has silenciado a nadie",
    emptyHint: "Silencia a alguien desde el menú de su perfil. No se enterará."
  },
  blocks: {
    title: "Personas bloqueadas",
    hint: "Ni tú las ves ni ellas a ti",
    empty: "No has bloqueado a nadie",
    emptyHint: "Bloquea a alguien desde el menú de su perfil."
  },
  filters: {
    title: "Filtros",
    hint: "Palabras que no quieres ver",
    empty: "Aún no tienes filtros",
    emptyHint: "Un filtro oculta las publicaciones con las palabras que elijas.",
    create: "Nuevo filtro",
    edit: "Editar filtro",
    remove: "Eliminar filtro",
    words: "Palabras o frases",
    wordsHint: "Una en cada línea.",
    wholeWords: "Solo palabras completas",
    name: "Nombre",
    nameHint: "Se muestra en lugar de la publicación oculta. Sin nombre, se muestran las palabras.",
    where: "¿Dónde?",
    contexts: {
      home: "Inicio y listas",
      notifications: "Notificaciones",
      public: "Explorar y hashtags",
      thread: "Conversaciones",
      account: "Perfiles"
    },
    action: "¿Qué pasa con las publicaciones?",
    actions: { warn: "Se cubren y se abren al tocarlas", hide: "No aparecen", blur: "Solo se cubren sus imágenes" },
    until: "¿Por cuánto tiempo?",
    durations: { 0: "Hasta que lo elimine", 3600: "1 hora", 86400: "1 día", 604800: "1 semana", 2592000: "30 días" },
    expired: "Terminado",
    ends: (when: string) => `Termina el ${when}`
  },
  account: {
    title: "Cuenta",
    hint: "Contraseña, sesiones, tus datos",
    passwords: {
      title: "Contraseña",
      mailTo: (email: string) => `Si la olvidas, podemos enviar un enlace a ${email}.`,
      noMail: "Guárdala en un lugar seguro. Este servidor no puede enviarte una nueva por correo.",
      current: "Tu contraseña",
      next: "Nueva contraseña",
      nextHint: "Al menos 8 caracteres. Unas cuantas palabras al azar son fáciles de recordar y difíciles de adivinar.",
      change: "Cambiar contraseña",
      changed: "Tu contraseña ha cambiado. Se cerró la sesión en otras apps y navegadores.",
      wrong: "Esta no es tu contraseña.",
      short: "Es demasiado corta. Necesita al menos 8 caracteres.",
      long: "Es demasiado larga. Puede tener hasta 128 caracteres.",
      easy: "Es fácil de adivinar. Elige otra."
    },
    logins: {
      title: "Dónde tienes la sesión iniciada",
      thisOne: "Este navegador",
      since: (when: string) => `Inicio de sesión: ${when}`,
      lastUsed: (day: string) => `Último uso: ${day}`,
      showAll: (count: number) => `Mostrar las ${count}`,
      end: "Cerrar sesión",
      endAll: "Cerrar todas las demás"
    },
    archive: {
      title: "Tus datos",
      hint: "Un archivo con tu perfil, publicaciones, imágenes y listas. Solo tú puedes descargarlo.",
      download: "Descargar"
    },
    removal: {
      title: "Eliminar cuenta",
      open: "Eliminar cuenta",
      meaning:
        "Tu perfil desaparece al momento. Tus publicaciones, imágenes y mensajes, a quién sigues y lo que te gusta se eliminan para siempre en unos minutos. Si algo fue denunciado, la moderación guarda una copia durante un tiempo. Descarga antes tus datos si quieres conservarlos.",
      name: (name: string) => `Después, nadie más podrá tener el nombre ${name}, y tú tampoco.`,
      confirm: "Eliminar para siempre",
      cancel: "Conservar mi cuenta",
      done: "Tu cuenta se ha eliminado"
    }
  }
}
