glossary_title = Glossary
