$Format:%h of %cs$
