/** What the API says when space runs out. */

export const noRoom = "The server's disk is too full for this upload. Posts without attachments still work"

export const diskFull = "The server's disk is full, so nothing can be saved at the moment"

export const overQuota = "This upload would exceed your storage quota"
