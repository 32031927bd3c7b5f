/** Texts about who may join: invitations, approval, addresses and blocks. */
import { signUpModes } from "@rookery/domain/internal/words/es"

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
  applications: {
    title: "Solicitudes de registro",
    hint: "Cuentas nuevas pendientes de aprobación",
    empty: "Nadie está esperando",
    unconfirmed: "Aún sin confirmar",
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
