//! The small language in which a puzzle's reconciler is written. The `syntax` module has its text form, and the
//! `operator` module runs it. The crate documentation defines *bucket* and *child*.

pub(crate) const MAX_LINES: usize = 16;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Program(pub Vec<Line>);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Line {
    pub statement: Statement,
    /// Whether the line is in the block of the nearest [`Statement::If`] above it. Blocks do not nest.
    pub nested: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Statement {
    /// Reads the reconciled object.
    Get(ReadSource),
    /// Looks for a child by its label.
    FindChild(ReadSource),
    /// Opens a block.
    If(Condition),
    ExitIf(Condition, Exit),
    Exit(Exit),
    AddFinalizer(WriteMethod),
    RemoveFinalizer(WriteMethod),
    CreateChild {
        generate_name: bool,
        owned: bool,
    },
    DeleteChild {
        by_uid: bool,
    },
    /// Writes the bucket ID that this reconcile received to `status.bucket`.
    UpdateStatus,
    /// Without `idempotent`, each call creates a bucket with a new ID.
    CreateBucket {
        idempotent: bool,
    },
    DeleteBucket,
    /// Records an expectation, which stays pending until the watch event for a new child arrives.
    ExpectChild,
}

/// Where a read gets its data: the operator's cache or the API server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ReadSource {
    Cache,
    Api,
}

/// How a reconcile ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Exit {
    Return,
    Requeue,
}

/// The request that adds or removes the finalizer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum WriteMethod {
    Update,
    /// A merge patch, which replaces the whole list of finalizers.
    Patch,
    /// A merge patch that includes the resourceVersion.
    PatchWithLock,
}

/// The test of an `if`. `false` negates it: `Terminating(false)` means "is not Terminating".
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Condition {
    /// The reconciled object was not found or has not been read.
    ObjectMissing,
    Terminating(bool),
    HasFinalizer(bool),
    HasStatusBucket(bool),
    ChildExists(bool),
    ExpectationsPending,
}

impl Program {
    /// The index of the first line after the block that the line at `index` opens.
    pub(crate) fn index_after_block(&self, index: usize) -> usize {
        index + 1 + self.0[index + 1..].iter().take_while(|line| line.nested).count()
    }
}

impl Statement {
    /// Every statement of the language.
    pub(crate) fn all() -> Vec<Statement> {
        use Statement::*;
        let readers = [ReadSource::Cache, ReadSource::Api];
        let exits = [self::Exit::Return, self::Exit::Requeue];
        let write_methods = [
            WriteMethod::Update,
            WriteMethod::Patch,
            WriteMethod::PatchWithLock,
        ];
        let mut conditions = vec![Condition::ObjectMissing];
        for constructor in [
            Condition::Terminating,
            Condition::HasFinalizer,
            Condition::HasStatusBucket,
            Condition::ChildExists,
        ] {
            conditions.extend([constructor(true), constructor(false)]);
        }
        conditions.push(Condition::ExpectationsPending);

        let mut statements = [readers.map(Get), readers.map(FindChild)].concat();
        statements.extend(conditions.iter().map(|&condition| If(condition)));
        for exit in exits {
            statements.extend(conditions.iter().map(|&condition| ExitIf(condition, exit)));
        }
        statements.extend(exits.map(Exit));
        statements.extend(
            [
                write_methods.map(AddFinalizer),
                write_methods.map(RemoveFinalizer),
            ]
            .concat(),
        );
        for generate_name in [false, true] {
            statements.extend([true, false].map(|owned| CreateChild { generate_name, owned }));
        }
        statements.extend([false, true].map(|by_uid| DeleteChild { by_uid }));
        statements.extend([true, false].map(|idempotent| CreateBucket { idempotent }));
        statements.extend([UpdateStatus, DeleteBucket, ExpectChild]);
        statements
    }

    pub(crate) fn condition(self) -> Option<Condition> {
        match self {
            Statement::If(condition) | Statement::ExitIf(condition, _) => Some(condition),
            _ => None,
        }
    }

    pub(crate) fn calls_cloud(self) -> bool {
        matches!(self, Statement::CreateBucket { .. } | Statement::DeleteBucket)
    }

    /// Whether the statement can change something in the cluster or in the cloud.
    pub(crate) fn is_write(self) -> bool {
        use Statement::*;
        self.calls_cloud()
            || matches!(
                self,
                AddFinalizer(_) | RemoveFinalizer(_) | CreateChild { .. } | DeleteChild { .. } | UpdateStatus
            )
    }

    pub(crate) fn needs_bucket(self) -> bool {
        self.calls_cloud()
            || self == Statement::UpdateStatus
            || matches!(self.condition(), Some(Condition::HasStatusBucket(_)))
    }

    pub(crate) fn needs_child(self) -> bool {
        use Statement::*;
        matches!(
            self,
            FindChild(_) | CreateChild { .. } | DeleteChild { .. } | ExpectChild
        ) || matches!(
            self.condition(),
            Some(Condition::ChildExists(_) | Condition::ExpectationsPending)
        )
    }
}
