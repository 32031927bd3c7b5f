/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/words/es"
import { counted } from "../Grammar.ts"

export const signUp = {
  expiresAfter: "Caduca tras",
  never: "Nunca",
  until: (time: string) => `Hasta el ${time}`,
  mode: {
    title: "Registro",
    hint: "Quién puede unirse y quién puede invitar",
    ...signUpModes,
    inviters: "Quién puede invitar",
    roles: {
      member: "Todos los miembros",
      moderator: "Moderadores o superior",
      admin: "Administradores y propietarios",
      owner: "Solo propietarios"
    },
    protect: "Protección contra el spam",
    protectHint:
      "Las cuentas nuevas llegan a menos desconocidos durante tres días, salvo las invitadas o aprobadas. Una oleada de registros espera aprobación.",
    confirm: "Confirmar direcciones de correo",
    confirmHint: "Las cuentas y direcciones nuevas valen al abrir el enlace de un correo.",
    noMail: "No tiene efecto hasta que configures un servidor en Correo."
  },
  invitations: {
    one: "Invitación",
    title: "Invitaciones",
    hint: "Invita a otras personas con un enlace",
    intro: "Cualquiera que tenga el enlace puede registrarse.",
    note: "Nota",
    maxUses: "Número de usos (vacío para ilimitado)",
    create: "Crear enlace",
    copy: "Copiar enlace",
    revoke: "Revocar",
    uses: (count: string) => `Usos: ${count}`,
    states: {
      expired: "Caducada",
      revoked: "Revocada",
      suspended: "Quien la creó está suspendido",
      used_up: "Agotada"
    },
    empty: "Aún no hay invitaciones",
    closed: "El registro está cerrado, también con invitación.",
    notAllowed: "En este servidor, tu rol no permite invitar."
  },
  list: {
    title: "Invitar desde una lista",
    hint: "Una clase o un equipo a la vez, cada cual con su enlace",
    intro:
      "Pega filas de una hoja de cálculo o elige un archivo CSV: correo, nombre y grupos. Solo hace falta el correo. Verás cada fila antes de que se envíe nada.",
    people: "Personas, una por línea",
    example: "mia@example.org, Mia Ruiz, Club de ajedrez",
    check: "Comprobar lista",
    nobody: "Esta lista no tiene personas.",
    tooLong: "Esta lista es demasiado larga. Divídela en partes de 1000 personas como máximo.",
    openQuote: counted("es", { other: "Hay unas comillas sin cerrar en la línea #." }),
    chooseAddresses: "Elige la columna con las direcciones de correo.",
    columns: "Qué contiene cada columna",
    column: counted("es", { other: "Columna #" }),
    meanings: {
      email: "Correo",
      name: "Nombre completo",
      given: "Nombre",
      family: "Apellidos",
      groups: "Grupos",
      ignored: "Omitir"
    },
    groupsForAll: "Grupos para toda la lista",
    findGroup: "Buscar un grupo",
    inviteMembers: "Invitar también a sus grupos a quienes ya tienen cuenta",
    asMember: (name: string) => `Solo a los grupos, como ${name}`,
    memberRefused:
      "No se le puede invitar a todos los grupos: hay una expulsión o un bloqueo, o su cuenta no está activa.",
    toInvite: counted("es", { other: "Por invitar: #" }),
    wereInvited: counted("es", { other: "Invitados: #" }),
    skipped: counted("es", {
      other:
        "Omitidos por un problema: #. Puedes corregir la lista y comprobarla de nuevo. Nadie recibe dos invitaciones."
    }),
    withMail: "Cada persona recibe un correo con un enlace de un solo uso.",
    mailsOnTheWay: "Los correos están en camino.",
    withoutMail: "Este servidor no envía correo, así que recibes los enlaces para repartirlos. Cada uno sirve una vez.",
    undelivered: "Correo no entregado. Pásale tú el enlace, o revoca la invitación y vuelve a invitar a esta persona.",
    groupsIgnored: "Los grupos no cambian. Para cambiarlos, revoca la invitación y vuelve a invitar a esta persona.",
    foreignGroups: "No moderas estos grupos, así que el registro mostrará que invitaste a ellos:",
    leftToday: counted("es", { other: "Supera el límite diario del servidor. Invitaciones disponibles por ahora: #" }),
    send: counted("es", { one: "Invitar a # persona", other: "Invitar a # personas" }),
    download: "Descargar enlaces (CSV)",
    person: "Persona",
    place: "Línea",
    line: counted("es", { other: "Línea #" }),
    ready: "Lista",
    invited: "Invitada",
    accepted: "Aceptada",
    acceptedBy: (name: string) => `Aceptada por ${name}`,
    usedBy: (name: string) => `Usada por ${name}, que tiene otra dirección`,
    inviteAgain: "Volver a invitar",
    earlier: "Invitaciones personales",
    unread: "No se puede leer esta línea. Revisa sus columnas y comillas",
    problems: {
      invalid_email: "El correo no es válido",
      duplicate: "Una línea anterior tiene esta dirección",
      member: "Ya tiene cuenta",
      invited: "Ya invitada",
      blocked_email: "Esta dirección está bloqueada",
      invalid_name: "El nombre es demasiado largo o tiene caracteres dañados",
      unknown_group: "No existe este grupo:",
      ambiguous_group: "Varios grupos se llaman así. Escribe su @usuario:",
      not_moderator: "No moderas este grupo:",
      too_many_groups: "Demasiados grupos"
    }
  },
  help: {
    onlyUnconfirmed: "Solo sin confirmar",
    waits: "Esta persona no ha confirmado su correo, así que aún no puede iniciar sesión.",
    confirm: "Confirmar dirección",
    confirmMeaning: (email: string) =>
      `Confirma ${email} solo si sabes que es la dirección de esta persona. Quien lea ese correo puede elegir una contraseña nueva para la cuenta.`,
    confirmed: "La dirección está confirmada",
    otherAddress: "La dirección ha cambiado. Compruébala de nuevo.",
    sendLink: "Enviar enlace de contraseña",
    sendLinkMeaning:
      "Esta persona recibirá un correo con un enlace para elegir una contraseña nueva. Tú no ves el enlace, y la contraseña anterior sirve hasta que lo use.",
    linkSent: "El enlace está en camino",
    noAddress: "Esta cuenta no tiene un correo confirmado.",
    noMail: "Este servidor no puede enviar correo. Su propietario puede configurarlo en Correo.",
    tooOften: "Se acaban de enviar varios enlaces. Inténtalo de nuevo en una hora."
  },
  applications: {
    title: "Solicitudes de registro",
    hint: "Cuentas nuevas pendientes de aprobación",
    empty: "Nadie está esperando",
    unconfirmed: "Correo sin confirmar",
    approve: "Aprobar",
    reject: "Rechazar",
    question: (username: string) => `¿Rechazar a ${username}? La cuenta se eliminará.`
  },
  blocks: {
    title: "Bloqueos de registro",
    hint: "Dominios de correo, direcciones y redes",
    kinds: {
      domains: "Dominios de correo",
      addresses: "Direcciones",
      networks: "Redes"
    },
    hints: {
      domains: "Incluye los subdominios. Las cuentas existentes se mantienen.",
      addresses: "Incluye variantes con puntos o +sufijo. Solo se guarda un hash.",
      networks: "«Sin acceso» también excluye a los miembros que usan esa red."
    },
    domain: "Dominio",
    network: "Dirección IP o rango",
    severity: "Efecto",
    severities: {
      sign_up_requires_approval: "Exigir aprobación",
      sign_up_block: "Sin registro",
      no_access: "Sin acceso"
    },
    add: "Bloquear",
    remove: "Desbloquear",
    test: "¿Está bloqueada?",
    isBlocked: "Esta dirección está bloqueada",
    isNotBlocked: "Esta dirección no está en la lista",
    match: "La dirección que has comprobado",
    refused: (count: number) => `Rechazos en los últimos 7 días: ${count}`,
    empty: "No hay nada bloqueado"
  },
  email: {
    title: "Dirección de correo",
    next: "Nueva dirección",
    password: "Contraseña, para confirmar",
    change: "Cambiar dirección",
    waiting: (email: string) => `Para completar el cambio, abre el enlace que enviamos a ${email}.`,
    cancel: "Mantener la dirección anterior",
    invalid: "Introduce una dirección de correo válida.",
    taken: "Otra cuenta usa esta dirección.",
    blocked: "Esta dirección no se puede usar aquí."
  }
}
