-- This feature's SQL functions and their triggers, as the migrations leave them. To change one, replace it in a new
-- migration. "npm test -- test/releases/migrations -u" then writes this file again, and keeps the comments.

-- Makes fronts drop their copies of an account that has become a group.
CREATE FUNCTION group_changed

-- Writes the outbox row by which a group delivers a post, an edit or a deletion. Keeps what belongs to a private post private.
CREATE FUNCTION group_post_changed

-- Narrows a post that an earlier version writes to a private group, or edits there.
CREATE FUNCTION group_post_kept_private
