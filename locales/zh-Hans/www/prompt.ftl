glossary_title = 术语表
