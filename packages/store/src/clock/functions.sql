-- Milliseconds by which new ids are ahead of the clock at this time, usually 0. Meanwhile their time runs at half speed.
-- It stops ten minutes after the last look at the clock, so that a jump of the clock does not take it along.
CREATE FUNCTION id_lead(at bigint) RETURNS bigint LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN greatest(0, (
    SELECT seen_at + lead + least(greatest(at - seen_at, -600000), 600000) / 2 - at FROM clock_state WHERE lead > 0));
END $$;
