-- Generated from the migrations by "npm test -- test/releases/migrations -u". Edit only the comments, which it keeps.
-- This feature's SQL functions and their triggers. To change one, replace it in a new migration.

-- Whether rankings leave newcomers out. A server needs them while it has few established people, and a young or nearly
-- empty one also counts a school class of them.
CREATE FUNCTION discounts_newcomers

-- The newcomers whom rankings leave out. It checks all new accounts, so call it in jobs, not for each request.
CREATE FUNCTION discounted_accounts
